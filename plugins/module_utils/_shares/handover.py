# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The files of a share go to another user while the former one still works with them.

The top folder keeps strangers out all along. So ``lend`` can take its time: it gives files and folders away, and lets
everybody use them. While requests wait, ``give`` looks for what was made meanwhile, as far as it gets in its time.
``settle`` does the rest, and puts the modes back. Each can be repeated, and may raise OSError.
"""

from __future__ import annotations

import math
import os
import stat
import time
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from itertools import chain
from pathlib import Path
from urllib.parse import quote

from .._atomic_write import make_folder
from .._owners import Owner, entries, give
from .._trees import Walk, walk
from .._users import HTTPD_GID

_LENT = {stat.S_IFREG: stat.S_IROTH | stat.S_IWOTH, stat.S_IFDIR: stat.S_IRWXO}


class Handover:
    """``former`` are users beside the top folder's; ``journal`` is a file for what is lent, with its mode."""

    def __init__(self, top: str, owner: Owner, former: Collection[int], journal: Path) -> None:
        self._top, self._owner, self._journal = top, owner, journal
        self._former = {*former, os.stat(top).st_uid} - {0}

    def lend(self) -> None:
        found = os.stat(self._top)
        # Strangers could write, or the former user is shut out already.
        if found.st_mode & stat.S_IXOTH or found.st_uid == self._owner.uid:
            return
        make_folder(str(self._journal.parent))
        with self._opened() as top, self._journal.open("a", buffering=1) as journal:
            # The second walk is short. It takes what was made during the first.
            for inner, entry in chain(walk(top), self._walk_past_lent(top)):
                for path, one in entries([(inner, entry)], self._can_be_lent):
                    journal.write(f"{one.st_ino} {one.st_mode & 0o777} {_key(entry)}\n")
                    with suppress(FileNotFoundError):
                        os.chmod(path, one.st_mode | self._inherited(one) | _LENT[stat.S_IFMT(one.st_mode)])
                        os.chown(path, self._owner.uid, self._owner.gid)

    def give(self, until: float = math.inf) -> None:
        """``until`` is a time of the monotonic clock. It does not hold for a share of which nothing is lent."""
        until = until if self._journal.exists() else math.inf
        with self._opened() as top:
            give(top, self._former, self._owner, lambda top: self._walk_past_lent(top, until))

    def settle(self) -> None:
        self.give()
        modes: dict[int, int] = {}
        for inode, mode, *_key in self._lines():
            # What is lent a second time has shown the mode of the first.
            if int(inode) not in modes or not int(mode) & stat.S_IWOTH:
                modes[int(inode)] = int(mode)
        with self._opened() as top:
            for path, one in entries(walk(top), lambda one: self._settled(one, modes) != _state(one)) if modes else ():
                settled = self._settled(one, modes)
                with suppress(FileNotFoundError):
                    if settled[:2] != _state(one)[:2]:
                        os.chown(path, settled.uid, settled.gid)
                    os.chmod(path, settled.mode)
        self._journal.unlink(missing_ok=True)

    def _settled(self, one: os.stat_result, modes: dict[int, int]) -> Owner:
        if not _is_usual(one) or one.st_uid not in {*self._former, self._owner.uid}:
            return _state(one)
        now, was = one.st_mode & 0o777, modes.get(one.st_ino)
        # WordPress gives a new file the mode of its folder, also of a lent one.
        mode = was if was is not None and was | _LENT[stat.S_IFMT(one.st_mode)] == now else now & ~stat.S_IWOTH
        return self._owner._replace(mode=mode | self._inherited(one))

    def _can_be_lent(self, one: os.stat_result) -> bool:
        """What is closed to the group is lent only where that is Apache's: Apache would serve it."""
        guarded = one.st_mode & stat.S_IRGRP or self._owner.gid == HTTPD_GID
        return bool(guarded) and _is_usual(one) and one.st_uid in self._former - {self._owner.uid}

    def _inherited(self, one: os.stat_result) -> int:
        return self._owner.mode & stat.S_ISGID if stat.S_ISDIR(one.st_mode) else 0

    def _walk_past_lent(self, top: int, until: float = math.inf) -> Walk:
        """It takes only the listings of folders to tell what is lent."""
        lent = {key for _inode, _mode, *keys in self._lines() for key in keys}
        for inner, entry in walk(top):
            if time.monotonic() > until:
                return
            if _key(entry) not in lent:
                yield inner, entry

    def _lines(self) -> Iterator[list[str]]:
        with suppress(FileNotFoundError), self._journal.open(encoding="ascii") as journal:
            yield from (words for words in map(str.split, journal) if words[1:])

    @contextmanager
    def _opened(self) -> Iterator[int]:
        handle = os.open(self._top, os.O_RDONLY | os.O_DIRECTORY)
        try:
            yield handle
        finally:
            os.close(handle)


def _key(entry: os.DirEntry[str]) -> str:
    return f"{entry.inode()}/{quote(os.fsencode(entry.name))}"


def _is_usual(one: os.stat_result) -> bool:
    special = stat.S_ISVTX if stat.S_ISDIR(one.st_mode) else stat.S_ISUID | stat.S_ISGID
    return stat.S_IFMT(one.st_mode) in _LENT and not one.st_mode & special


def _state(one: os.stat_result) -> Owner:
    return Owner(one.st_uid, one.st_gid, stat.S_IMODE(one.st_mode))
