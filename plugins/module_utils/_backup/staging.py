# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Brings a snapshot's files to the server's own disk, a batch at a time.

Only restic restore reads whole packs, and it must not write where PHP may lay links.
"""

from __future__ import annotations

import json
import os
import stat
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import PurePosixPath

from . import patterns, scratch
from .model import BackupError
from .restic import Restic

# The second keeps restic's memory flat.
BATCH_BYTES, BATCH_FILES = 2 << 30, 20000
_BLOCK = 4096
Names = tuple[str, ...]
# Gets a path below the one that was asked for, where that is on the disk now, and what it is.
Take = Callable[[PurePosixPath, str, os.stat_result], None]


def read(restic: Restic, snapshot: str, path: str, take: Take = lambda *_entry: None) -> int:
    """Return the number of files. restic has compared each with its checksums. A folder comes before what it holds."""
    top, found = PurePosixPath(path).parts[1:], 0
    cuts, listed = restic.patiently(partial(_cuts, restic, snapshot, path))
    for first, end in zip([(), *cuts], [*cuts, ()]):
        with scratch.folder(restic.settings) as folder:
            excluded = [f"--exclude={one}" for one in patterns.outside(top, first, end)]
            restic.run("restore", snapshot, f"--target={folder}", *excluded)
            for below, place, entry in _entries(os.path.join(folder, *top)):
                take(below, place, entry)
                found += stat.S_ISREG(entry.st_mode)
    if found < listed:
        raise BackupError(f"restic has restored {found:,} of the {listed:,} files in {path}.", "Try again.")
    return found


def _cuts(restic: Restic, snapshot: str, path: str) -> tuple[list[Names], int]:
    """Return where the batches after the first begin, and the number of files. A large file is a batch of its own."""
    place = str(restic.settings.path("tmp"))
    room = scratch.room(place)
    most, cuts = min(BATCH_BYTES, room // 2), []
    last: Names = ()
    files = taken = entries = 0
    with restic.stream("ls", "--json", "--recursive", snapshot, path) as lines:
        for node in (one for one in map(json.loads, lines) if "path" in one):
            size, names = node.get("size", 0) + _BLOCK, tuple(node["path"].split("/")[1:])
            if size > room:
                scratch.need_room(place, size, f"Reading {node['path']!r}")
            # Names that are not UTF-8 are listed in another order than patterns see.
            if entries and (taken + size > most or entries >= BATCH_FILES) and names > last:
                cuts.append(last := names)
                taken = entries = 0
            files, taken, entries = files + (node["type"] == "file"), taken + size, entries + 1
    return cuts, files


def _entries(top: str) -> Iterator[tuple[PurePosixPath, str, os.stat_result]]:
    """Folders, files and links: a share needs no pipes or devices."""
    left = [(PurePosixPath(), top)]
    while left:
        below, place = left.pop()
        entry = os.lstat(place)
        if stat.S_IFMT(entry.st_mode) in (stat.S_IFDIR, stat.S_IFREG, stat.S_IFLNK):
            yield below, place, entry
        if stat.S_ISDIR(entry.st_mode):
            left += [(below / name, f"{place}/{name}") for name in os.listdir(place)]
