# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether the host, or its container, has run out of memory."""

from __future__ import annotations

import time
from contextlib import suppress
from pathlib import Path

from .model import BROKEN, Reading

_LEAST = 48 << 20
# Pages a second that are fetched from disk. With them, up to three times as much memory is too little.
_THRASHING = 100
_CGROUP = Path("/sys/fs/cgroup")


class Memory:
    def __init__(self) -> None:
        self._at, self._faults, self._reading = 0.0, 0, Reading()

    def read(self) -> Reading:
        if (seconds := time.monotonic() - self._at) > 1:
            available, faults = _available()
            level = _LEAST / max(available, 1) * (1 + min(max(faults - self._faults, 0) / seconds / _THRASHING, 2))
            self._at, self._faults = self._at + seconds, faults
            self._reading = Reading(min(level, BROKEN), "it is out of memory")
        return self._reading


def _available() -> tuple[int, int]:
    """Return the bytes, and the major page faults so far."""
    available = _number(Path("/proc/meminfo").read_bytes(), b"MemAvailable:") << 10
    with suppress(OSError, ValueError):
        limits = ((_CGROUP / name).read_bytes().strip() for name in ("memory.max", "memory.high"))
        free = min(map(int, filter(bytes.isdigit, limits))) - int((_CGROUP / "memory.current").read_bytes())
        used = (_CGROUP / "memory.stat").read_bytes()
        free += sum(_number(used, name) for name in (b"active_file", b"inactive_file", b"slab_reclaimable"))
        return min(available, free), _number(used, b"pgmajfault")
    return available, _number(Path("/proc/vmstat").read_bytes(), b"pgmajfault")


def _number(text: bytes, name: bytes) -> int:
    return int(text.partition(b"\n%s " % name)[2].split(None, 1)[0])
