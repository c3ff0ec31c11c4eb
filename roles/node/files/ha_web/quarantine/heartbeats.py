# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The hosts' messages. Each passes a report on to those who miss its sender, so one link is never needed."""

from __future__ import annotations

import json
import socket
from collections.abc import Mapping
from contextlib import suppress
from math import inf
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded
from ansible_collections.lvs.ha_web.plugins.module_utils._quarantine import PORT

from .generations import Letter, parse_letter
from .model import Report, parse

_MISSED_S, _VALID_S = 0.8, 3
_IP_FREEBIND = 15
_LETTER, _REPORT = {"letter": list}, {"host": str, "misses": [str], "report": dict}


class Heartbeats:
    def __init__(self, host: str, address: str, peers: Mapping[str, str]) -> None:
        self._host, self._peers = host, peers
        self._names = {(address, PORT): name for name, address in peers.items()}
        self._line = socket.socket(socket.AF_INET, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
        self._line.setsockopt(socket.IPPROTO_IP, _IP_FREEBIND, 1)
        self._line.bind((address, PORT))
        self._reports: dict[str, tuple[float, Report]] = {}
        self._direct_at = dict.fromkeys(peers, -inf)
        self._misses: dict[str, list[str]] = {}
        # The last of each host.
        self.letters: dict[str, Letter] = {}

    def reports(self, now: float, age_s: float = _VALID_S) -> dict[str, Report]:
        return {name: one for name, (at, one) in self._reports.items() if now - at < age_s}

    def is_heard(self, now: float) -> bool:
        return any(self._host not in self._misses[name] for name in self.reports(now, 2 * _MISSED_S))

    def send_report(self, report: Report, now: float) -> None:
        misses = [name for name, at in self._direct_at.items() if now - at > _MISSED_S]
        self._send({"host": self._host, "misses": misses, "report": report._asdict()}, *self._peers)

    def send_letter(self, peer: str, letter: Letter) -> None:
        self._send({"letter": letter}, peer)

    def receive(self, now: float) -> None:
        """Whatever comes from another address or port is dropped."""
        with suppress(OSError):
            for _message in range(1000):
                data, source = self._line.recvfrom(65536)
                with suppress(KeyError, ValueError):
                    self._take(self._names[source], _bounded.message(data, (_LETTER, _REPORT)), now)

    def _take(self, sender: str, message: Mapping[str, Any], now: float) -> None:
        if _bounded.fits(message, _LETTER):
            self.letters[sender] = parse_letter(message["letter"])
            return
        host = message["host"]
        if host == sender or now - self._direct_at[host] > _MISSED_S:
            self._reports[host], self._misses[host] = (now, parse(message["report"])), list(message["misses"])
        if host == sender:
            self._direct_at[host] = now
            self._send(message, *(name for name in self.reports(now) if host in self._misses[name]))

    def _send(self, message: Mapping[str, Any], *peers: str) -> None:
        data = json.dumps(message, separators=(",", ":")).encode() if peers else b""
        for peer in peers:
            with suppress(OSError):
                self._line.sendto(data, (self._peers[peer], PORT))
