# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Root changes owners in a folder that PHP writes to. It follows no link, whatever PHP replaces meanwhile."""

from __future__ import annotations

import os
import stat
from collections.abc import Callable, Collection, Container, Iterator
from contextlib import suppress
from typing import NamedTuple
from urllib.parse import quote

from ._trees import walk


class Owner(NamedTuple):
    """``mode`` is that of the top folder. Where it has the setgid bit, all folders below get that."""

    uid: int
    gid: int
    mode: int


def entries(
    top: int, wanted: Callable[[os.stat_result], bool], skipped: Container[str] = ()
) -> Iterator[tuple[str, os.stat_result, str]]:
    """Yield what is wanted below an open folder, but for links. Until the next, the path leads to that very file.

    With it comes a key, by which a later call skips that file without asking the storage about it.
    """
    for inner, entry in walk(top):
        name, key = entry.name, f"{entry.inode()}/{quote(os.fsencode(entry.name))}"
        if key in skipped and not entry.is_dir(follow_symlinks=False):
            continue
        try:
            if not wanted(os.stat(name, dir_fd=inner, follow_symlinks=False)):
                continue
            handle = os.open(name, os.O_PATH | os.O_NOFOLLOW, dir_fd=inner)
        except FileNotFoundError:
            continue
        try:
            found = os.fstat(handle)
            if wanted(found) and not stat.S_ISLNK(found.st_mode):
                yield f"/proc/self/fd/{handle}", found, key
        finally:
            os.close(handle)


def give(top: int, former: Collection[int], owner: Owner, skipped: Container[str] = ()) -> None:
    """Give away an open folder, and what belongs to ``former`` users in it. Its own owner tells that all is done."""
    before, inherits = os.fstat(top), owner.mode & stat.S_ISGID

    def is_due(one: os.stat_result) -> bool:
        return one.st_uid in former and (one.st_uid, one.st_gid) != owner[:2]

    for path, one, _key in entries(top, is_due, skipped) if former else ():
        with suppress(FileNotFoundError):
            if stat.S_ISDIR(one.st_mode) and (inherits or before.st_mode & stat.S_ISGID):
                os.chmod(path, stat.S_IMODE(one.st_mode) & ~stat.S_ISGID | inherits)
            os.chown(path, owner.uid, owner.gid)
    os.chown(top, owner.uid, owner.gid)
    os.chmod(top, owner.mode)
