# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Reads log files: backwards, so that their size does not matter, or as they grow."""

from __future__ import annotations

import glob
import os
import re
import stat
import time
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import BinaryIO

from ..tail import Tail
from .entry import Entry, dated
from .sources import File

_BLOCK = 1 << 16
# Of one file, from its end. PHP can make one of any size in no time, by leaving a hole.
_MOST_UNTRUSTED = 256 << 20
# Of a stack trace.
_MOST_LINES = 20
_COLOUR = re.compile(rb"\x1b\[[\d;]*m")


def _open_untrusted(path: str, flags: int) -> int:
    """Follow no link, and open no pipe or device."""
    handle = os.open(path, os.O_PATH)
    try:
        found = f"/proc/self/fd/{handle}"
        if os.readlink(found) != path or not stat.S_ISREG(os.fstat(handle).st_mode):
            raise FileNotFoundError(path)
        return os.open(found, flags)
    finally:
        os.close(handle)


def _opener(file: File) -> Callable[[str, int], int]:
    return _open_untrusted if file.untrusted else os.open


def paths(file: File) -> list[str]:
    return sorted(filter(os.path.isfile, glob.glob(file.pattern)))


def _backwards(log: BinaryIO, untrusted: bool) -> Iterator[str]:
    """Of a line that is longer than a block, its start."""
    end, rest = log.seek(0, os.SEEK_END), b""
    first = max(end - _MOST_UNTRUSTED, 0) if untrusted else 0
    while end > first:
        start = log.seek(max(end - _BLOCK, 0))
        rest, *lines = (log.read(end - start) + rest[:_BLOCK]).split(b"\n")
        yield from map(_text, reversed(lines))
        end = start
    yield _text(rest)


def _text(line: bytes) -> str:
    """A power loss leaves zeros."""
    return _COLOUR.sub(b"", line).strip(b"\0\r").decode("utf-8-sig", "replace")


def newest(file: File, path: str, since: float) -> Iterator[Entry]:
    """Yield the newest first, also of the last rotation. Lines without a time belong to the entry above."""
    for one in filter(os.path.isfile, (path, f"{path}.1")):
        with suppress(FileNotFoundError), open(one, "rb", opener=_opener(file)) as log:
            if (written := os.fstat(log.fileno()).st_mtime) < since:
                return
            below: deque[str] = deque(maxlen=_MOST_LINES)
            last: list[str] = []
            oldest = None
            for at, text in map(dated, filter(None, _backwards(log, file.untrusted))):
                if at is None:
                    below.appendleft(text)
                    last += [text] * (len(last) < _MOST_LINES)
                    continue
                if at < since:
                    return
                if file.wanted(text):
                    yield Entry(at, file.source, "\n".join([text, *below]))
                below.clear()
                oldest = at
            if oldest is None:
                yield from (Entry(written, file.source, text) for text in last if file.wanted(text))
            elif below and file.wanted(below[0]):
                yield Entry(oldest, file.source, "\n".join(below))


class Follower:
    """Also of files that appear, such as the next day's."""

    def __init__(self, files: Iterable[File]) -> None:
        self._tails = {file: {path: Tail(Path(path), _opener(file)) for path in paths(file)} for file in files}

    def entries(self) -> Iterator[Entry]:
        for file, tails in self._tails.items():
            for path in set(paths(file)) - tails.keys():
                tails[path] = Tail(Path(path), _opener(file), start=True)
            for tail in tails.values():
                at = time.time()
                for own, text in map(dated, map(_text, tail.lines())):
                    at = own or at
                    if file.wanted(text):
                        yield Entry(at, file.source, text)
