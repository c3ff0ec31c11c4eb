# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Trees that PHP has made, of any depth. Python's own functions call themselves, and end at a thousand levels."""

from __future__ import annotations

import errno
import os
from collections.abc import Callable, Generator, Iterable, Iterator
from contextlib import suppress

from ._command import output_of

_FOLDER = os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW
# So many levels stay open. From deeper ones the way back is "..".
_HELD = 64
Walk = Iterable[tuple[int, "os.DirEntry[str]"]]


def below(folder: str, wanted: Callable[[os.DirEntry[str]], bool] = bool) -> Iterator[os.DirEntry[str]]:
    """Yield what is wanted by its name's order, each folder before what it has. No link is followed.

    Raises OSError, also for a path that is longer than the kernel takes. A folder below may go meanwhile.
    """
    left = _listed(folder)
    while left:
        if wanted(one := left.pop()):
            yield one
            if one.is_dir(follow_symlinks=False):
                with suppress(FileNotFoundError):
                    left += _listed(one.path)


def _listed(folder: str) -> list[os.DirEntry[str]]:
    with os.scandir(folder) as entries:
        return sorted(entries, key=lambda one: one.name, reverse=True)


def walk(top: int, lists: Callable[[os.stat_result], bool] = bool) -> Walk:
    """Yield each entry below an open folder, with its own folder, which is open until the next.

    ``lists`` chooses the folders below. No link is followed, whatever is replaced meanwhile, and no path is too long.
    Raises OSError.
    """
    held = [os.dup(top)]
    try:
        way = [(os.fstat(top), (yield from _names(top)))]
        while len(way) > 1 or way[0][1]:
            if left := way[-1][1]:
                try:
                    held.append(os.open(left.pop(), _FOLDER, dir_fd=held[-1]))
                except (FileNotFoundError, NotADirectoryError):
                    continue
                found = os.fstat(held[-1])
                way.append((found, (yield from _names(held[-1])) if lists(found) else []))
                if len(held) > _HELD:
                    os.close(held.pop(-2))
            else:
                way.pop()
                if len(way) >= _HELD:
                    held.insert(-1, os.open("..", _FOLDER, dir_fd=held[-1]))
                    if not os.path.samestat(os.fstat(held[-2]), way[-1][0]):
                        raise OSError(errno.ESTALE, f"a folder {len(way)} levels deep was moved meanwhile")
                os.close(held.pop())
    finally:
        for one in held:
            os.close(one)


def _names(folder: int) -> Generator[tuple[int, os.DirEntry[str]], None, list[str]]:
    """Return those of folders."""
    folders = []
    with suppress(FileNotFoundError), os.scandir(folder) as entries:
        for one in entries:
            if one.is_dir(follow_symlinks=False):
                folders.append(one.name)
            yield folder, one
    return folders


def remove(path: str | os.PathLike[str]) -> None:
    """Remove a file, a link, or a folder with all in it, if it is there. Raises OSError."""
    if not os.path.islink(path) and os.path.isdir(path):
        output_of("rm", "--recursive", "--force", "--", os.fspath(path))
    else:
        with suppress(FileNotFoundError):
            os.unlink(path)
