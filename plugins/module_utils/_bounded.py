# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Reads what PHP, local users, peers and other programs say: with a limit of size, of depth and of total time.

A socket's own timeout starts anew with each byte, so it holds nobody who sends slowly.
"""

from __future__ import annotations

import errno
import io
import json
import math
import os
import re
import select
import signal
import socket
import subprocess
import time
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import IO, Any

# No count or time of ours is larger, and each such number can be made a float.
_LARGEST = 1 << 64
_DEEPEST = 32
# JSON can name half of a character, which no file or journal takes.
_HALF = re.compile("[\ud800-\udfff]")
# No pipe holds more.
_TAIL = 1 << 20


class _Receiving(io.RawIOBase):
    def __init__(self, connection: socket.socket, most: int, seconds: float) -> None:
        self._connection, self._most, self._count, self._end = connection, most, 0, time.monotonic() + seconds

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        if (left := self._end - time.monotonic()) <= 0:
            raise socket.timeout("timed out")
        self._connection.settimeout(left)
        self._count += (size := self._connection.recv_into(buffer))
        if self._count > self._most:
            raise OSError(errno.EMSGSIZE, f"it sends more than {self._most} bytes")
        return size


def stream(connection: socket.socket, most: int, seconds: float) -> io.BufferedReader:
    """Return what comes in, as a file. It raises OSError after ``most`` bytes, and ``seconds`` from now."""
    return io.BufferedReader(_Receiving(connection, most, seconds))


@contextmanager
def within(seconds: float, late: BaseException | None = None) -> Iterator[None]:
    """Raise ``late``, or a timeout, in a library that reads for longer. For the main thread."""

    def interrupt(*_signal: object) -> None:
        raise late or socket.timeout("timed out")

    before = signal.signal(signal.SIGALRM, interrupt)
    # Again and again, for a library that catches it.
    signal.setitimer(signal.ITIMER_REAL, seconds, 1)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0)
        signal.signal(signal.SIGALRM, before)


def tails(process: subprocess.Popen[bytes], *pipes: IO[bytes] | None, seconds: float = math.inf) -> list[str]:
    """Return the last MiB of each pipe, when the process has ended or the time is over.

    What it has left running is not waited for.
    """
    said = {pipe.fileno(): bytearray() for pipe in pipes if pipe}
    reading, end, goes_on = list(said), time.monotonic() + seconds, True
    while goes_on:
        goes_on = process.poll() is None and time.monotonic() < end
        for pipe in select.select(reading, [], [], goes_on * (0.1 if reading else 0.005))[0]:
            said[pipe] += (more := os.read(pipe, _TAIL))
            del said[pipe][:-_TAIL]
            if not more:
                reading.remove(pipe)
    return [one.decode(errors="replace") for one in said.values()]


def yielding(callers: Mapping[socket.socket, str]) -> socket.socket:
    """Return the first connection of the address that has the most. So nobody can crowd other hosts out."""
    crowded = Counter(callers.values()).most_common(1)[0][0]
    return next(one for one, address in callers.items() if address == crowded)


def message(text: bytes | str, shape: Any = object) -> Any:
    """Return the value of JSON that has this shape. All else raises ValueError, and nothing but that.

    A shape is a type, where ``float`` is any number; a range; ``None``; a tuple of shapes to choose from; a list with
    the shape of all items, or with one for each; ``{str: shape}``; or a dictionary of the keys that must be there.
    """
    try:
        value = json.loads(text)
    except RecursionError:
        raise ValueError("it is nested too deeply") from None
    if not (_is_plain(value, _DEEPEST) and fits(value, shape)):
        raise ValueError("it is not of the expected form")
    return value


def fits(value: Any, shape: Any) -> bool:
    if isinstance(shape, tuple):
        return any(fits(value, one) for one in shape)
    if isinstance(shape, list) and isinstance(value, list):
        each = shape * len(value) if len(shape) == 1 else shape
        return len(each) == len(value) and all(map(fits, value, each))
    if isinstance(shape, dict) and isinstance(value, dict):
        wanted = dict.fromkeys(value, shape[str]) if str in shape else shape
        return all(fits(key, str) and key in value and fits(value[key], one) for key, one in wanted.items())
    if isinstance(value, str):
        return shape is object or (shape is str and not _HALF.search(value))
    if isinstance(shape, range):
        return fits(value, int) and value in shape
    return shape is object or value is shape is None or type(value) in ((int, float) if shape is float else (shape,))


def _is_plain(value: Any, depth: int) -> bool:
    if isinstance(value, (dict, list)):
        inner = value.values() if isinstance(value, dict) else value
        return depth > 0 and all(_is_plain(one, depth - 1) for one in inner)
    return not isinstance(value, (int, float)) or (abs(value) <= _LARGEST and not math.isnan(value))
