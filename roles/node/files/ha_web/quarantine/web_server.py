# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether a mount or a pool of PHP hangs. The directors' checks use neither, so that load ejects nobody."""

from __future__ import annotations

import glob
import json
import re
import socket
import time
from contextlib import suppress
from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.module_utils._track_paths import STORAGE_SILENT

from ..files import text
from .model import SICK, Reading

_SOCKETS = "/run/php/ha-web-"
_STUCK_S, _SILENT_S, _EXCUSES_S = 1.5, 3, 10
# Of requests. Fewer may be long ones in a small pool, which harm nobody.
_MANY = 4
# The level of a pool that is full, and gets on.
_BUSY = 4
_CONNECTED, _COLUMNS = "03", 8


class Mounts:
    """By the storage watcher's questions. A wait that has ended excuses the others for some time."""

    def __init__(self) -> None:
        self._worst = 0.0, 0.0

    def read(self) -> Reading:
        now, since = time.monotonic(), json.loads(text(STORAGE_SILENT) or "{}")
        level, path = max((((now - at) / _SILENT_S, path) for path, at in since.items()), default=(0, ""))
        if level >= self._worst[0] or now > self._worst[1]:
            self._worst = level, now + _EXCUSES_S
        return Reading(self._worst[0], f"its mount {path} hangs", busy=level < self._worst[0])


def _activity(pool: str) -> list[object]:
    """It stays the same only while no worker runs, or waits for a processor."""
    found: list[object] = []
    for pid in "".join(map(text, glob.glob("/sys/fs/cgroup/system.slice/php*-fpm.service/cgroup.procs"))).split():
        if text(f"/proc/{pid}/cmdline").strip("\0 ") == f"php-fpm: pool {pool}":
            status = text(f"/proc/{pid}/status")
            found.append(object() if "State:\tR" in status else re.findall(r"ctxt_switches:.*", status))
    return found


def _reloads() -> bool:
    """Until the last request has ended and PHP-FPM has started anew, no pool takes another, and this has no workers."""
    return not _activity("ha-web.health")


class Pool:
    """It is sent an empty connection, which the next free worker closes."""

    def __init__(self, path: str) -> None:
        self._path, self._name = path, path.removeprefix(_SOCKETS).removesuffix(".sock")
        self._activity: list[object] = []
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
        before, self._activity = self._activity, _activity(self._name) if waits else []
        if not waits or now in self._accepted_at.values() or (before and before != self._activity) or _reloads():
            self._moved_at = now
        stuck = sum(now - at > _STUCK_S for at in self._accepted_at.values())
        harms = not 0 < stuck < _MANY or sum(one[6] == "0" for one in own) >= _MANY
        words = f"its PHP pool {self._name} hangs"
        if harms and now - self._moved_at > _STUCK_S:
            return Reading((now - self._moved_at) / _STUCK_S, words)
        return Reading(_BUSY if waits else SICK * (stuck > _MANY), words, busy=True)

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
        # Any user can name a socket, also with blanks and line breaks.
        sockets = [one for line in lines if _SOCKETS in line and len(one := line.split()) == _COLUMNS]
        now = time.monotonic()
        readings = [one.look(sockets, now) for one in self._pools.values()]
        self._reading = max(readings, key=lambda one: (not one.busy, one.level), default=Reading())

    def read(self) -> Reading:
        return self._reading
