# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Keeps a backup with new VRRP settings from becoming master beside a director that still has the old ones.

    begin   mute keepalived, reload it, and start to watch; the Order comes as JSON on standard input
    watch   what ha-web-vrrp-guard.service runs, also after a boot
    end     unmute it, and watch no longer

The playbook ends it once the master has been reloaded too. Where the playbook is slow or gone, the master's adverts
decide, and no clock: a backup cannot know otherwise whether the playbook has come as far as the master.
"""

from __future__ import annotations

import json
import socket
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from ipaddress import ip_interface
from pathlib import Path
from typing import Any, NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils import _vrrp
from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace

from ..systemd import Notifier

UNIT = "ha-web-vrrp-guard.service"
ORDER = Path("/var/lib/ha-web/vrrp-guard.json")
# Added to the 0 or 1 in the standby file. That is below any priority: keepalived takes it for a fault.
MUTED = 2
# So long the playbook alone decides: it may still want to restart this keepalived.
PATIENCE_S = 30.0


class Order(NamedTuple):
    """What the playbook has said: ``routers`` are the directors', ``standby`` is an operator's 0 or 1.

    ``other_vips`` are those of routers with hosts of their own, whose adverts may come from a director too.
    """

    host: str
    routers: list[dict[str, Any]]
    standby_file: str
    standby: int
    other_vips: Sequence[str] = ()


class Advert(NamedTuple):
    """Who sent an advert, and all in it that must match."""

    source: str
    mode: str
    version: int
    vrid: int
    interval: float
    addresses: frozenset[str]
    password: bytes


def compared(heard: _vrrp.Heard) -> Advert:
    one, mode = heard.advert, "multicast" if heard.multicast else "unicast"
    return Advert(
        heard.source, mode, one.version, one.vrid, one.advert_interval, frozenset(one.addresses), one.password
    )


class Guard:
    """Decides by the adverts of the other directors whether this one may take part."""

    def __init__(self, order: Order, now: float) -> None:
        members = [router["members"][order.host] for router in order.routers]
        self._peers = {_plain(peer["address"]) for member in members for peer in member["peers"]}
        self._vips = {_plain(vip) for router in order.routers for vip in router["vips"]}
        self._other_vips = set(map(_plain, order.other_vips)) - self._vips
        self._new = {
            (one["mode"], one["version"], one["vrid"], one["advert_int_s"], _advertised(one), _password(one))
            for one in order.routers
        }
        self._patient_until = now + PATIENCE_S
        # Until when a master with these settings counts as alive.
        self._alive: dict[tuple[Any, ...], float] = {}

    def hear(self, advert: Advert, now: float) -> None:
        """Take note of an advert, unless it is of somebody else's routers."""
        known = advert.source in self._peers
        if (known and not advert.addresses & self._other_vips) or advert.addresses & self._vips:
            # keepalived drops what a stranger sends by unicast.
            settings = advert[1:] if known or advert.mode == "multicast" else advert
            # Longer than a backup with the old settings takes to follow it.
            self._alive[settings] = now + 4 * advert.interval + 1

    def verdict(self, now: float) -> str:
        """Return ``agreed`` where all routers are heard as they are here, ``alone`` where none is, else ``wait``."""
        heard = {settings for settings, until in self._alive.items() if until > now}
        if now < self._patient_until or (heard and heard != self._new):
            return "wait"
        return "agreed" if heard else "alone"


def _plain(address: str) -> str:
    return str(ip_interface(address).ip)


def _advertised(router: dict[str, Any]) -> frozenset[str]:
    """An order of 0.4.0 marks none: its adverts list the first."""
    marked = [vip["address"] for vip in router["addresses"] if vip.get("advertised")]
    return frozenset(map(_plain, marked or router["vips"][:1]))


def _password(router: dict[str, Any]) -> bytes:
    return str(router["authentication"]).encode()[:8]


def _adverts() -> Iterator[list[Advert]]:
    """Yield the adverts that arrive on any interface, and none where none has come for a moment."""
    joined: set[int] = set()
    with _vrrp.sockets() as ears:
        while True:
            for index in {index for index, _name in socket.if_nameindex()} - joined:
                joined.add(index)
                _vrrp.join(ears, index)
            yield [compared(one) for one in _vrrp.receive(ears, 0.1)]


def _mute(order: Order, muted: bool) -> None:
    """Mute or unmute keepalived. A standby that an operator has ordered or ended meanwhile holds afterwards."""
    path = Path(order.standby_file)
    number = int(path.read_text("ascii").strip() or 0)
    wanted = number % MUTED + MUTED * muted
    if number != wanted:
        replace(order.standby_file, f"{wanted}\n")
        print("VRRP is muted." if muted else "VRRP is no longer muted.", flush=True)


def _order() -> Order:
    return Order(**json.loads(ORDER.read_text("utf-8")))


def begin() -> None:
    """Mute keepalived, and reload it if it runs."""
    text = sys.stdin.read()
    order = Order(**json.loads(text))
    subprocess.run(["systemctl", "stop", UNIT], check=True)
    replace(str(ORDER), text, 0o600)
    try:
        replace(order.standby_file, f"{order.standby + MUTED}\n")
        subprocess.run(["systemctl", "try-reload-or-restart", "keepalived"], check=True)
    finally:
        subprocess.run(["systemctl", "start", UNIT], check=True)


def watch() -> None:
    """Keep keepalived muted while a master is heard that it would not accept, until one is heard that it does."""
    order, systemd = _order(), Notifier()
    guard = Guard(order, time.monotonic())
    for adverts in _adverts():
        systemd.alive()
        for advert in adverts:
            guard.hear(advert, time.monotonic())
        verdict = guard.verdict(time.monotonic())
        _mute(order, verdict == "wait")
        if verdict == "agreed":
            ORDER.unlink()
            return


def end() -> None:
    """Unmute keepalived, unless the watch has done so for good."""
    subprocess.run(["systemctl", "stop", UNIT], check=True)
    if ORDER.exists():
        _mute(_order(), False)
        ORDER.unlink()


def main(action: str) -> None:
    {"begin": begin, "watch": watch, "end": end}[action]()
