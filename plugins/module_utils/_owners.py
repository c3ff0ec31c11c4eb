# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Root changes owners in a folder that PHP writes to. It follows no link, whatever PHP replaces meanwhile."""

from __future__ import annotations

import os
import stat
from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from typing import NamedTuple

from ._trees import Walk, walk


class Owner(NamedTuple):
    """``mode`` is that of the top folder. Where it has the setgid bit, all folders below get that."""

    uid: int
    gid: int
    mode: int


def entries(walked: Walk, wanted: Callable[[os.stat_result], bool]) -> Iterator[tuple[str, os.stat_result]]:
    """Yield what is wanted of a walk, but for links. Until the next, the path leads to that very file."""
    for inner, entry in walked:
        try:
            if not wanted(os.stat(entry.name, dir_fd=inner, follow_symlinks=False)):
                continue
            handle = os.open(entry.name, os.O_PATH | os.O_NOFOLLOW, dir_fd=inner)
        except FileNotFoundError:
            continue
        try:
            found = os.fstat(handle)
            if wanted(found) and not stat.S_ISLNK(found.st_mode):
                yield f"/proc/self/fd/{handle}", found
        finally:
            os.close(handle)


def give(top: int, former: Collection[int], owner: Owner, walking: Callable[[int], Walk] = walk) -> None:
    """Give away what belongs to ``former`` users in an open folder, and at last that folder."""
    before, inherits = os.fstat(top), owner.mode & stat.S_ISGID

    def is_due(one: os.stat_result) -> bool:
        return one.st_uid in former and (one.st_uid, one.st_gid) != owner[:2]

    for path, one in entries(walking(top), is_due) if former else ():
        with suppress(FileNotFoundError):
            if stat.S_ISDIR(one.st_mode) and (inherits or before.st_mode & stat.S_ISGID):
                os.chmod(path, stat.S_IMODE(one.st_mode) & ~stat.S_ISGID | inherits)
            os.chown(path, owner.uid, owner.gid)
    os.chown(top, owner.uid, owner.gid)
    os.chmod(top, owner.mode)
