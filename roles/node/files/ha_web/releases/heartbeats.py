# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Each second a server tells the others two digests: of its applications' declarations, and of their releases.

Its time follows, so that none counts twice. That is written in blanks and tabs, which 0.6.0 passes over.
"""

from __future__ import annotations

import hashlib
import hmac
import json
import os
import re
import time
from contextlib import suppress
from pathlib import Path
from socket import MSG_DONTWAIT, socket
from typing import NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded
from ansible_collections.lvs.ha_web.plugins.module_utils._application import declared
from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace

from .settings import Settings
from .state import state

_GONE_S = 10
# A folder's time does not tell two changes apart that follow closely.
_SETTLED_S = 2
_TEXT = re.compile(r"([0-9a-f]+) ([0-9a-f]+)([ \t]*)")
_TO_BLANKS, _TO_BITS = str.maketrans("01", " \t"), str.maketrans(" \t", "01")


class Digests(NamedTuple):
    declared: str
    releases: str


class Heartbeats:
    def __init__(self, settings: Settings, line: socket) -> None:
        self._settings, self._line = settings, line
        self._peers = {name: address for name, address in settings.hosts.items() if name != settings.host}
        self._heard: dict[str, tuple[float, Digests]] = {}
        # The latest of each server, in nanoseconds.
        self._stamps = dict.fromkeys(settings.hosts, 0)
        self._times: dict[str, float] | None = None
        self.own = Digests("", "")
        self._known: dict[str, str] = {}
        with suppress(OSError, ValueError):
            self._known = _bounded.message(Path(settings.peers).read_bytes(), {str: str})

    def heard(self) -> dict[str, Digests]:
        return {name: one for name, (at, one) in self._heard.items() if time.monotonic() - at < _GONE_S}

    def send(self) -> None:
        self._look()
        if not all(self.own):
            return
        stamp = self._stamps[self._settings.host] = max(time.time_ns(), self._stamps[self._settings.host] + 1)
        text = (" ".join(self.own) + f"{stamp:064b}".translate(_TO_BLANKS)).encode()
        for address in self._peers.values():
            with suppress(OSError):
                self._line.sendto(self._signature(self._settings.host, text) + text, (address, self._settings.port))

    def receive(self) -> None:
        with suppress(OSError):
            data, source = self._line.recvfrom(256, MSG_DONTWAIT)
            for name in (name for name, address in self._peers.items() if (address, self._settings.port) == source[:2]):
                if hmac.compare_digest(data[:32], self._signature(name, data[32:])):
                    self._take(name, data[32:].decode("latin-1"))

    def _take(self, name: str, text: str) -> None:
        if not (told := _TEXT.fullmatch(text)):
            return
        stamp, latest = int(told[3].translate(_TO_BITS) or "0", 2), self._stamps[name]
        # A clock that was ahead may have been set right.
        if latest and stamp <= latest <= time.time_ns() + _GONE_S * 10**9:
            return
        self._stamps[name], self._heard[name] = stamp, (time.monotonic(), Digests(told[1], told[2]))
        self._remember(name)

    def _remember(self, name: str) -> None:
        """The controller learns from it who can catch up."""
        if self._known.get(name) != (told := self._heard[name][1].declared):
            replace(self._settings.peers, json.dumps({**self._known, name: told}))
            self._known[name] = told

    def _signature(self, sender: str, text: bytes) -> bytes:
        return hmac.digest(self._settings.key.encode(), f"heartbeat of {sender} ".encode() + text, "sha256")

    def _look(self) -> None:
        with suppress(OSError, KeyError, TypeError, ValueError):
            times = {one.name: one.stat().st_mtime for one in os.scandir(self._settings.homes)}
            if times != self._times:
                applications = list(declared.applications(self._settings.homes))
                serials = [(one["serial"], one["maintenance"]["serial"]) for one in map(state, applications)]
                self.own = Digests(declared.digest(*applications), hashlib.sha256(ascii(serials).encode()).hexdigest())
                self._times = times if all(abs(time.time() - one) > _SETTLED_S for one in times.values()) else None
