# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The files on directors by which operators tell keepalived to drain a real server, or to give up the VIPs.

keepalived watches them (track_file), so they outlast a reload, a restart and a reboot, and are obeyed within moments.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

CONFIGURATION = "/etc/keepalived/keepalived.conf"  # lists the track files that keepalived watches
FOLDER = "/var/lib/ha-web/track"
# 1 gives up all VIPs to directors that live, 0 takes part again.
STANDBY = f"{FOLDER}/director/standby"
# Holds 1, and exists only while a web server lacks storage that it needs.
STORAGE_UNHEALTHY = "/run/ha-web/storage-unhealthy"
# Exists while a web server lacks a release that another has, or has not asked them yet.
RELEASE_UNHEALTHY = "/run/ha-web/release-unhealthy"
# By mount point, since when it has not answered, on the monotonic clock. It exists only while there is one.
STORAGE_SILENT = "/run/ha-web/storage-silent"
# A folder that exists from when a host has left its service for the next Debian until it is back.
NEXT_DEBIAN = "/var/lib/ha-web/next-debian"
MUTE_FOLDER = "/var/lib/ha-web/vrrp"

_FILE_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._:-]*")


def server_file(service: str, server: str, address: str) -> str:
    """The number in it is added to the weight that is declared; below no weight there is nothing but 0."""
    return f"{FOLDER}/servers/{service}/{server if _FILE_NAME.fullmatch(server) else address}"


def keepalived_weighs(service: Mapping[str, Any], server: Mapping[str, Any]) -> bool:
    """Tell whether keepalived may give a server of the normalised topology other weights than are declared or ordered.

    It may where a check changes them, keeps a failed server in the table, or is not ours to read.
    """
    checks = server["checks"] or service["checks"]
    return any(
        (
            *(one["inhibit_on_failure"] or one["raw"] for one in (service, server)),
            *(check["dynamic_weight"] or check["track_file"] or check["raw"] for check in checks),
        )
    )


def mute_file(router: str) -> str:
    """Of a virtual router with hosts of its own: unless it holds 0, this host is in the state FAULT."""
    return f"{MUTE_FOLDER}/{router}.muted"


def share_away(mount_point: str) -> str:
    """The file by which the storage watcher tells nginx that a share is not there."""
    return f"/run/ha-web/away{mount_point.replace('/', '%')}"
