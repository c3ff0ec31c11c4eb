# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Callers that have not shown the key yet. They may be any user of a web server, so they get no process."""

from __future__ import annotations

import socket
import time
from typing import NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils._bounded import yielding

from .line import Line

_MOST, _WAIT_S = 256, 30


class _Caller(NamedTuple):
    line: Line
    address: str
    until: float


class Lobby:
    def __init__(self, key: str) -> None:
        self._key = key
        self._callers: dict[socket.socket, _Caller] = {}

    def waiting(self) -> list[socket.socket]:
        for one in [one for one, caller in self._callers.items() if caller.until < time.monotonic()]:
            self._drop(one)
        return list(self._callers)

    def enter(self, connection: socket.socket, address: str) -> None:
        try:
            self._callers[connection] = _Caller(
                Line(connection, self._key, calls=False), address, time.monotonic() + _WAIT_S
            )
        except OSError:
            connection.close()
        if len(self._callers) > _MOST:
            self._drop(yielding({one: caller.address for one, caller in self._callers.items()}))

    def admit(self, connection: socket.socket) -> Line | None:
        """Read what it has sent, without waiting. Return its line once it has shown the key."""
        try:
            if connection in self._callers and self._callers[connection].line.has_key():
                return self._callers.pop(connection).line
        except OSError:
            self._drop(connection)
        return None

    def close(self) -> None:
        for one in list(self._callers):
            self._drop(one)

    def _drop(self, connection: socket.socket) -> None:
        self._callers.pop(connection).line.close()
