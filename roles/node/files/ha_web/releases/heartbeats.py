# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Each second a server tells the others two digests: of its applications' declarations, and of their releases."""

from __future__ import annotations

import hashlib
import hmac
import json
import os
import time
from contextlib import suppress
from pathlib import Path
from socket import socket
from typing import NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils._application import declared
from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace

from .settings import Settings
from .state import state

_GONE_S = 10
# A folder's time does not tell two changes apart that follow closely.
_SETTLED_S = 2


class Digests(NamedTuple):
    declared: str
    releases: str


class Heartbeats:
    def __init__(self, settings: Settings, line: socket) -> None:
        self._settings, self._line = settings, line
        self._peers = {name: address for name, address in settings.hosts.items() if name != settings.host}
        self._heard: dict[str, tuple[float, Digests]] = {}
        self._times: dict[str, float] | None = None
        self.own = Digests("", "")
        self._known: dict[str, str] = {}
        with suppress(OSError, ValueError):
            self._known = json.loads(Path(settings.peers).read_bytes())

    def heard(self) -> dict[str, Digests]:
        return {name: one for name, (at, one) in self._heard.items() if time.monotonic() - at < _GONE_S}

    def send(self) -> None:
        self._look()
        text = " ".join(self.own).encode()
        for address in self._peers.values():
            with suppress(OSError):
                self._line.sendto(self._signature(self._settings.host, text) + text, (address, self._settings.port))

    def receive(self) -> None:
        with suppress(OSError):
            data, source = self._line.recvfrom(256)
            for name in (name for name, address in self._peers.items() if address == source[0]):
                if hmac.compare_digest(data[:32], self._signature(name, data[32:])):
                    self._heard[name] = (time.monotonic(), Digests(*data[32:].decode().split()))
                    self._remember(name)

    def _remember(self, name: str) -> None:
        """The controller learns from it who can catch up."""
        if self._known.get(name) != (told := self._heard[name][1].declared):
            replace(self._settings.peers, json.dumps({**self._known, name: told}))
            self._known[name] = told

    def _signature(self, sender: str, text: bytes) -> bytes:
        return hmac.digest(self._settings.key.encode(), f"heartbeat of {sender} ".encode() + text, "sha256")

    def _look(self) -> None:
        with suppress(OSError):
            times = {one.name: one.stat().st_mtime for one in os.scandir(self._settings.homes)}
            if times != self._times:
                applications = list(declared.applications(self._settings.homes))
                serials = [(one["serial"], one["maintenance"]["serial"]) for one in map(state, applications)]
                self.own = Digests(declared.digest(*applications), hashlib.sha256(ascii(serials).encode()).hexdigest())
                self._times = times if all(abs(time.time() - one) > _SETTLED_S for one in times.values()) else None
