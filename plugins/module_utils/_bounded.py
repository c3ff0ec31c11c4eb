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
import socket
import time
from typing import Any

# No count or time of ours is larger, and each such number can be made a float.
_LARGEST = 1 << 64
_DEEPEST = 32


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


def message(text: bytes | str, shape: Any = object) -> Any:
    """Return the value of JSON that has this shape. All else raises ValueError, and nothing but that.

    A shape is a type, where ``float`` is any number; ``None``; a tuple of shapes to choose from; a list with the
    shape of all items; ``{str: shape}``; or a dictionary with the shapes of the keys that must be there.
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
    if isinstance(shape, list):
        return isinstance(value, list) and all(fits(one, shape[0]) for one in value)
    if isinstance(shape, dict):
        if not isinstance(value, dict):
            return False
        wanted = dict.fromkeys(value, shape[str]) if str in shape else shape
        return all(key in value and fits(value[key], one) for key, one in wanted.items())
    return shape is object or value is shape is None or type(value) in ((int, float) if shape is float else (shape,))


def _is_plain(value: Any, depth: int) -> bool:
    if isinstance(value, (dict, list)):
        inner = value.values() if isinstance(value, dict) else value
        return depth > 0 and all(_is_plain(one, depth - 1) for one in inner)
    return not isinstance(value, (int, float)) or (abs(value) <= _LARGEST and not math.isnan(value))
