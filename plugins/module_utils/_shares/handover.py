# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The files of a share go to another user while the former one still works with them.

The top folder keeps strangers out all along. So ``lend`` can take its time: it gives files and folders away, and lets
everybody use them. A second time it takes only what was made meanwhile, and so does ``give`` while requests wait.
``settle`` puts the modes back. Each can be repeated, and may raise OSError.
"""

from __future__ import annotations

import os
import stat
import time
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from urllib.parse import quote

from .._atomic_write import make_folder, replace
from .._owners import Owner, entries, give
from .._trees import Walk, walk
from .._users import HTTPD_GID

_LENT = {stat.S_IFREG: stat.S_IROTH | stat.S_IWOTH, stat.S_IFDIR: stat.S_IRWXO}
_CLOCKS_DIFFER_S = 60


class Handover:
    """``former`` are users beside the top folder's; ``journal`` is a file for what is lent, with its mode.

    A share that is ``mounted`` is GlusterFS's. There a look at a file is slow, and no inode number is used twice.
    """

    def __init__(self, top: str, owner: Owner, former: Collection[int], journal: Path, mounted: bool = False) -> None:
        self._top, self._owner, self._journal, self._mounted = top, owner, journal, mounted
        # It is there when a walk has ended.
        self._mark = journal.with_name(f"{journal.name}.since")
        self._former = {*former, os.stat(top).st_uid} - {0}

    def lend(self) -> None:
        found = os.stat(self._top)
        # Strangers could write, or the former user is shut out already.
        if found.st_mode & stat.S_IXOTH or found.st_uid == self._owner.uid:
            return
        make_folder(str(self._journal.parent))
        since, others = time.time() - _CLOCKS_DIFFER_S, self._former - {self._owner.uid}
        with self._opened() as top, self._journal.open("a", buffering=1) as journal:
            for inner, entry in self._walk_past_lent(top) if self._mark.exists() else walk(top):
                for path, one in entries([(inner, entry)], lambda one: one.st_uid in others):
                    if not self._can_be_lent(one):
                        since = self._since()
                        continue
                    with suppress(FileNotFoundError):
                        journal.write(f"{one.st_ino} {one.st_mode & 0o777} {_key(entry)}\n")
                        os.chmod(path, one.st_mode | self._inherited(one) | _LENT[stat.S_IFMT(one.st_mode)])
                        os.chown(path, self._owner.uid, self._owner.gid)
        replace(str(self._mark), str(since))

    def give(self) -> None:
        with self._opened() as top:
            give(top, self._former, self._owner, self._walk_past_lent)

    def settle(self) -> None:
        self._mark.unlink(missing_ok=True)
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
        return bool(guarded) and _is_usual(one)

    def _inherited(self, one: os.stat_result) -> int:
        return self._owner.mode & stat.S_ISGID if stat.S_ISDIR(one.st_mode) else 0

    def _walk_past_lent(self, top: int) -> Walk:
        """A folder with two links has no folders in it, and needs no listing if it is unchanged."""
        since = self._since()
        lent = {key for _inode, _mode, *keys in self._lines() for key in keys} if self._mounted else set()
        for inner, entry in walk(top, lambda folder: folder.st_nlink != 2 or folder.st_ctime >= since):
            if _key(entry) not in lent:
                yield inner, entry

    def _since(self) -> float:
        """All that was made before this time is lent."""
        return float(self._mark.read_text()) if self._mark.exists() else 0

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
