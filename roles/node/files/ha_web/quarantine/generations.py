# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A counter on a disk, by which others can tell that the disk has gone back in time.

It rises each second, and is told only when it is on the disk: so no power loss takes it below what others remember.
Each start begins an epoch, so a restored disk never catches up with them.
"""

from __future__ import annotations

import json
import os
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from itertools import islice
from pathlib import Path
from typing import Any, NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace
from ansible_collections.lvs.ha_web.plugins.module_utils._bounded import fits

_EPOCHS = 1000
# Of one host. All go back to it in one datagram.
_DISKS = 500
# An epoch, and the count in it.
Generation = tuple[int, int]


class Letter(NamedTuple):
    """From one host to another, by disk: its own generations, and the last that it has heard of the other."""

    own: Mapping[str, Generation]
    remembered: Mapping[str, Generation]


def parse_generations(fields: Mapping[str, Any]) -> dict[str, Generation]:
    return {disk: (int(epoch), int(count)) for disk, (epoch, count) in fields.items()}


def parse_letter(fields: Sequence[Any]) -> Letter:
    """A later release may know more fields. Raises ValueError."""
    if not fits(fields[:2], 2 * [{str: [int, int]}]):
        raise ValueError("no letter")
    return Letter(*map(parse_generations, fields[:2]))


class Counter:
    """Its file has the last count of each epoch, the newest first. Without one the disk is new."""

    def __init__(self, path: str) -> None:
        self._path, self._flag = Path(path), Path(f"{path}.outdated")
        self._epochs: list[Generation] = []
        self._flagged = False
        self.durable: Generation | None = None

    def is_outdated(self, remembered: Sequence[Generation]) -> bool:
        """What is older than all its epochs was on a disk that this one has replaced."""
        epochs = dict(self._epochs)
        return self._flagged or any(
            epochs and epoch >= min(epochs) and count > epochs.get(epoch, -1) for epoch, count in remembered
        )

    def advance(self, remembered: Sequence[Generation]) -> None:
        """Raises OSError."""
        self._epochs, self._flagged = self._read(), self._flag.exists()
        if self.is_outdated(remembered):
            # Those who know may be off at the next boot.
            if not self._flagged:
                replace(str(self._flag), "")
            return
        if self._epochs[:1] == [self.durable]:
            newest, older = (self._epochs[0][0], self._epochs[0][1] + 1), self._epochs[1:]
            with open(self._path, "r+b", buffering=0) as file:
                file.write(_line(newest))
                os.fdatasync(file)
        else:
            epoch = max([time.time_ns() // 1000, *(one + 1 for one, _count in (*self._epochs, *remembered))])
            newest, older = (epoch, 0), self._epochs[:_EPOCHS]
            replace(str(self._path), b"".join(map(_line, [newest, *older])), 0o600)
        self._epochs, self.durable = [newest, *older], newest

    def accept(self) -> None:
        """Declare an outdated disk a new one."""
        if self._flag.exists():
            self._path.unlink(missing_ok=True)
            self._flag.unlink()

    def _read(self) -> list[Generation]:
        with suppress(FileNotFoundError, ValueError):
            return [(int(epoch), int(count)) for epoch, count in map(bytes.split, self._path.read_bytes().splitlines())]
        return []


def _line(generation: Generation) -> bytes:
    """Of one length, so that the first is overwritten within one sector."""
    return b"%20d %12d\n" % generation


class Witness:
    """What this host remembers of the others' disks, by their addresses."""

    def __init__(self, path: str, addresses: Sequence[str]) -> None:
        self._path, self._saved = path, {}
        with suppress(OSError, ValueError):
            self._saved = {x: parse_generations(one) for x, one in json.loads(Path(path).read_bytes()).items()}
        self.remembered = {address: self._saved.get(address, {}) for address in addresses}

    def hear(self, address: str, told: Mapping[str, Generation]) -> None:
        known = self.remembered[address]
        merged = known | {disk: max(one, known.get(disk, one)) for disk, one in told.items()}
        self.remembered[address] = dict(islice(merged.items(), _DISKS))

    def save(self) -> None:
        if (remembered := dict(self.remembered)) != self._saved:
            replace(self._path, json.dumps(remembered), 0o600)
            self._saved = remembered
