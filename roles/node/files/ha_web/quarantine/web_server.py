# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether a mount or a pool of PHP hangs. The directors' checks use neither, so that load ejects nobody."""

from __future__ import annotations

import glob
import socket
import time
from contextlib import suppress
from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.module_utils._track_paths import STORAGE_SILENT

from .model import BROKEN, Reading

_SOCKETS = "/run/php/ha-web-"
_STUCK_S = 1.5
# Of requests. Fewer may be long ones in a small pool, which harm nobody.
_MANY = 4
_CONNECTED = "03"


def mounts() -> Reading:
    with suppress(FileNotFoundError):
        return Reading(BROKEN, f"its mount {Path(STORAGE_SILENT).read_text(encoding='utf-8')} hangs")
    return Reading()


class Pool:
    """It is sent an empty connection, which the next free worker closes."""

    def __init__(self, path: str) -> None:
        self._path = path
        self._line: socket.socket | None = None
        self._accepted_at: dict[str, float] = {}
        self._moved_at = 0.0

    def look(self, sockets: list[list[str]], now: float) -> Reading:
        """``sockets`` are lines of /proc/net/unix. One that is still queued has no inode."""
        own = [one for one in sockets if one[-1] == self._path]
        self._accepted_at = {
            one[6]: self._accepted_at.get(one[6], now) for one in own if one[6] != "0" and one[5] == _CONNECTED
        }
        waits = self._waits()
        if not waits or now in self._accepted_at.values():
            self._moved_at = now
        stuck = sum(now - at > _STUCK_S for at in self._accepted_at.values())
        harms = not 0 < stuck < _MANY or sum(one[6] == "0" for one in own) >= _MANY
        hangs = now - self._moved_at > _STUCK_S and harms
        words = f"its PHP pool {self._path.removeprefix(_SOCKETS).removesuffix('.sock')} hangs"
        return Reading(BROKEN, words, busy=not hangs) if waits or stuck > _MANY else Reading()

    def _waits(self) -> bool:
        try:
            if self._line:
                with suppress(ConnectionError):
                    self._line.recv(1)
                self._line.close()
            self._line = None
            with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM | socket.SOCK_NONBLOCK) as line:
                line.connect(self._path)
                line.shutdown(socket.SHUT_WR)
                self._line = line.dup()
        except OSError as error:
            # A pool that is stopped refuses, which the directors' checks find.
            return isinstance(error, BlockingIOError)
        return False


class Pools:
    def __init__(self) -> None:
        self._pools: dict[str, Pool] = {}
        self._reading = Reading()

    def probe(self) -> None:
        self._pools = {path: self._pools.get(path) or Pool(path) for path in glob.glob(f"{_SOCKETS}*.sock")}
        lines = Path("/proc/net/unix").read_text(encoding="latin-1").split("\n")
        sockets, now = [line.split() for line in lines if _SOCKETS in line and line.count(" ") > 6], time.monotonic()
        readings = [one.look(sockets, now) for one in self._pools.values()]
        self._reading = max(readings, key=lambda one: (one.level, not one.busy), default=Reading())

    def read(self) -> Reading:
        return self._reading
