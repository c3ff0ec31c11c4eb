# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Debian's package cache, the nodes' only way out of their namespace: unpacked, so that no service is installed."""

from __future__ import annotations

import socket
from pathlib import Path

from .. import cache, debian
from ..report import wait_for
from ..settings import APT_PROXY_PORT, CACHE, GUEST_RELEASE
from . import namespace
from .processes import Processes

PROCESSES = ("apt-relay", "apt-door", "apt-cache")


def start(processes: Processes, folder: Path, port: int, netns: str, address: str) -> None:
    """Run the cache on a ``port`` of this machine's loopback, with a relay at an ``address`` of the namespace.

    Its logs and its socket go into ``folder``.
    """

    def build(part: Path) -> None:
        debian.bootstrap(GUEST_RELEASE, ["apt-cacher-ng"], part, variant="extract")

    root = cache.get(CACHE, "aptcache", cache.key("aptcache 1", GUEST_RELEASE), build)
    store = CACHE / "apt-archive"
    store.mkdir(exist_ok=True)
    options = {
        "CacheDir": store,
        "LogDir": folder,
        "SupportDir": root / "usr/lib/apt-cacher-ng",
        # Its own unix socket answers with nothing (3.7.5), so a relay gives it one.
        "BindAddress": "127.0.0.1",
        "Port": port,
        "SocketPath": "",
        "ForeGround": 1,
        "ReportPage": "",
        "ExThreshold": 30,
    }
    processes.start(
        "apt-cache",
        [
            *debian.unpacked(root, "usr/sbin/apt-cacher-ng"),
            *(f"{name}={value}" for name, value in options.items()),
        ],
        folder / "apt-cache.log",
    )
    wait_for("the package cache", lambda: listens(port), 20)
    unix_socket = folder / "apt.sock"
    processes.start(
        "apt-door",
        [
            "socat",
            "-t600",
            f"UNIX-LISTEN:{unix_socket},fork,mode=0600,backlog=128",
            f"TCP:127.0.0.1:{port}",
        ],
        folder / "apt-door.log",
    )
    wait_for("the package cache's socket", unix_socket.exists, 20)
    processes.start(
        "apt-relay",
        [
            *namespace.inside(netns),
            "socat",
            "-t600",
            f"TCP-LISTEN:{APT_PROXY_PORT},bind={address},fork,reuseaddr,backlog=128",
            f"UNIX-CONNECT:{unix_socket}",
        ],
        folder / "apt-relay.log",
    )


def listens(port: int) -> bool:
    """Tell whether something listens on a port of this machine's loopback."""
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0
