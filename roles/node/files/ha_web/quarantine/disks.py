# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether a disk takes a write, and gives it back."""

from __future__ import annotations

import errno
import os
import time
from collections import deque
from collections.abc import Sequence
from pathlib import Path

from .model import BROKEN, UNWELL, Reading

_SLOW_S, _HANGS_S = 0.25, 2.5
# While programs queue for the processors, the kernel's workers do too.
_SLOW_UNDER_LOAD_S = 1
# Bytes a second. A disk that moves more is slow because it works: for a backup, or to catch up.
_BUSY = 2 << 20
_ERRORS = {errno.EROFS: "is read-only", **dict.fromkeys((errno.EIO, errno.EUCLEAN, errno.EBADMSG), "gives errors")}
_ERROR_S = 3


class Disk:
    """Of some folders, except those on the file system of one ``beside`` them: that has its own probe."""

    def __init__(self, name: str, folders: Sequence[str], beside: Sequence[str] = ()) -> None:
        self._name, self._folders, self._beside = name, folders, beside
        self._began: float | None = None
        self._took_s, self._error, self._device = (0.0, 0.0), (0.0, ""), 0
        self._traffic: deque[tuple[float, int, int, int]] = deque(maxlen=8)

    def probe(self) -> None:
        """A full disk has its own remedies."""
        self._began = began = time.monotonic()
        try:
            done = {os.stat(one).st_dev for one in self._beside if os.path.isdir(one)}
            for folder in self._folders:
                if (device := os.stat(folder).st_dev) not in done:
                    done.add(device)
                    self._device = device
                    _write_and_read(folder)
        except OSError as error:
            if error.errno in _ERRORS:
                self._error = time.monotonic() + _ERROR_S, _ERRORS[error.errno]
        self._took_s, self._began = (self._took_s[1], time.monotonic() - began), None

    def read(self) -> Reading:
        now = time.monotonic()
        if now < self._error[0]:
            return Reading(10 * BROKEN, f"{self._name} {self._error[1]}")
        waits_s = now - (self._began or now)
        before_s, last_s = self._took_s
        if (level := max(waits_s, last_s) / _SLOW_S) < UNWELL:
            self._traffic.clear()
            return Reading(level)
        read, written = self._rates(now)
        hangs = waits_s > _HANGS_S
        running = int(Path("/proc/loadavg").read_bytes().split()[3].partition(b"/")[0])
        loaded = running > 2 * len(os.sched_getaffinity(0)) + 1
        # One slow write is a hiccup.
        crawls = min(last_s, max(before_s, waits_s)) > (_SLOW_UNDER_LOAD_S if loaded else _SLOW_S * UNWELL)
        busy = not (hangs or crawls) or written + (0 if hangs else read) > _BUSY
        return Reading(level, f"{self._name} {'hangs' if hangs else 'is very slow'}", busy)

    def _rates(self, now: float) -> tuple[float, float]:
        """Btrfs and ZFS name no device: then the busiest counts."""
        device = self._device
        rows = [line.split() for line in Path("/proc/diskstats").read_bytes().splitlines()]
        own = [one for one in rows if os.makedev(int(one[0]), int(one[1])) == device] or rows
        read, written = (512 * max((int(one[column]) for one in own), default=0) for column in (5, 9))
        self._traffic.append((now, device, read, written))
        then, _device, read_then, written_then = next(one for one in self._traffic if one[1] == device)
        return (read - read_then) / (now - then or 1), (written - written_then) / (now - then or 1)


def _write_and_read(folder: str) -> None:
    """The file has no name, so nothing stays behind."""
    file = os.open(folder, os.O_TMPFILE | os.O_RDWR, 0o600)
    try:
        os.write(file, b"?" * 4096)
        os.fdatasync(file)
        os.posix_fadvise(file, 0, 0, os.POSIX_FADV_DONTNEED)
        os.pread(file, 1, 0)
    finally:
        os.close(file)
