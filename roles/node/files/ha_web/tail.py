# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Follows a log file."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import BinaryIO

_CHUNK = 2**20


class Tail:
    """From its present end, or its ``start``, also when it is renamed or truncated."""

    def __init__(self, path: Path, opener: Callable[[str, int], int] = os.open, start: bool = False) -> None:
        self._path, self._opener = path, opener
        self._files: list[BinaryIO] = []
        self._follow()
        for file in () if start else self._files:
            file.seek(0, os.SEEK_END)

    def lines(self) -> Iterator[bytes]:
        """Yield the new ones. Of one that is longer than a chunk, its end."""
        self._follow()
        for file in self._files:
            if (size := os.fstat(file.fileno()).st_size) < file.tell():
                # Of one that is still long, only the beginning was cut off.
                file.seek(0 if size < _CHUNK else size)
            # What is added meanwhile waits for the next call.
            while file.tell() < size:
                *whole, rest = file.read(_CHUNK).split(b"\n")
                if len(rest) < _CHUNK:
                    file.seek(-len(rest), os.SEEK_CUR)
                if not whole:
                    break
                yield from whole

    def _follow(self) -> None:
        with suppress(FileNotFoundError):
            if not self._files or not os.path.samestat(self._path.stat(), os.fstat(self._files[-1].fileno())):
                self._files.append(open(self._path, "rb", buffering=0, opener=self._opener))  # noqa: SIM115
        # nginx writes to the former file until it is told of the new one.
        if len(self._files) > 2 or (len(self._files) == 2 and not os.fstat(self._files[0].fileno()).st_nlink):
            self._files.pop(0).close()
