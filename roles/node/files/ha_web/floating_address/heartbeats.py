# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the hosts tell each other, twice a second and whatever the API does."""

from __future__ import annotations

import json
import select
import socket
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded
from ansible_collections.lvs.ha_web.plugins.module_utils._overlay.layout import FLOATING, HEARTBEAT_PORT

from .election import FIT, Vote

_EVERY_S = 0.5
SILENCE_S = 3
_SHAPE = {
    "fitness": range(FIT + 1),
    "master": bool,
    "hears": [str],
    "holder": str,
    "failures": int,
    "valid_s": range(61),
}


class Heartbeats:
    def __init__(self, settings: Mapping[str, Any]) -> None:
        self._settings, self._host = settings, settings["host"]
        self._peers = {(settings["hosts"][x], HEARTBEAT_PORT): x for x in settings["voters"] if x != self._host}
        self._line = socket.socket(socket.AF_INET, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
        self._line.bind((settings["hosts"][self._host], HEARTBEAT_PORT))
        self._votes: dict[str, Vote] = {}
        # Who has just started cannot say that another is silent.
        self._valid_until = dict.fromkeys(self._peers.values(), time.monotonic() + SILENCE_S)
        # For how long the others are to go by a heartbeat.
        self.valid_s = SILENCE_S

    def heard(self) -> list[str]:
        return [self._host, *(name for name, end in self._valid_until.items() if end > time.monotonic())]

    def votes(self) -> dict[str, Vote]:
        return {name: self._votes[name] for name in self.heard() if name in self._votes}

    def send(self, vote: Vote) -> None:
        message = json.dumps({**vote._asdict(), "valid_s": self.valid_s}).encode()
        for peer in self._peers:
            with suppress(OSError):
                self._line.sendto(message, peer)

    def run(self, vote: Callable[[], Vote]) -> None:
        while True:
            self.send(vote())
            end = time.monotonic() + _EVERY_S
            while (left := end - time.monotonic()) > 0:
                select.select([self._line], [], [], left)
                self._receive()

    def _receive(self) -> None:
        """Whatever comes from another port than root's is dropped."""
        with suppress(OSError):
            for _message in range(1000):
                message, sender = self._line.recvfrom(8192)
                with suppress(KeyError, ValueError):
                    name, said = self._peers[sender], _bounded.message(message, _SHAPE)
                    self._votes[name] = Vote(*(said[field] for field in Vote._fields))
                    self._valid_until[name] = time.monotonic() + said["valid_s"]

    def announce(self) -> None:
        """Tell the hosts' kernels to reply through this one. A visitor who waits for a page sends nothing."""
        mark = FLOATING | self._settings["directors"][self._host]["number"]
        for address in self._settings["hosts"].values():
            with suppress(OSError), socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as line:
                line.setsockopt(socket.SOL_SOCKET, socket.SO_MARK, mark)
                line.sendto(b"", (address, HEARTBEAT_PORT))
