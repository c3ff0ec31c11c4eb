# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Folders that PHP writes to. Root follows no link in them: their files are read and written as their user."""

from __future__ import annotations

import os
import shutil
import stat
import uuid
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path, PurePosixPath

from .._owners import Owner, give
from .._shares.mirror import OF_THE_SERVER
from .._trees import below
from .._users import acting_as, owner_of, status_of
from .model import ReleaseError

_FOLDER = os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW


@contextmanager
def _opened(top: str, path: str, create: bool) -> Iterator[int]:
    """Open a folder below ``top``, one name at a time."""
    handle = os.open(top, _FOLDER & ~os.O_NOFOLLOW)
    try:
        for name in PurePosixPath(path).parts:
            top = f"{top}/{name}"
            if create:
                with suppress(FileExistsError):
                    os.mkdir(name, 0o755, dir_fd=handle)
            try:
                inner = os.open(name, _FOLDER, dir_fd=handle)
            except NotADirectoryError:
                raise ReleaseError(f"{top} is a link or a file, and must be a folder. Remove it.") from None
            os.close(handle)
            handle = inner
        yield handle
    finally:
        os.close(handle)


def is_of(top: str, path: str, owner: Owner) -> bool:
    """Tell whether a folder below ``top`` is there, is this owner's, and is closed to others."""
    with suppress(FileNotFoundError), _opened(top, path, create=False) as handle:
        found = os.fstat(handle)
        return (found.st_uid, found.st_gid) == owner[:2] and not found.st_mode & stat.S_IRWXO
    return False


def create(top: str, path: str, owner: Owner) -> None:
    """Make a folder below ``top`` for a user. One that another user has stays theirs until ``hand_over``."""
    os.makedirs(top, exist_ok=True)
    with _opened(top, path, create=True) as handle:
        if os.fstat(handle).st_uid == os.geteuid():
            give(handle, (), owner)


def hand_over(top: str, path: str, owner: Owner) -> None:
    """Give a user a folder below ``top``, and all in it that belongs to its former owner."""
    with _opened(top, path, create=False) as handle:
        found = os.fstat(handle)
        give(handle, {found.st_uid} - {0} if (found.st_uid, found.st_gid) != owner[:2] else (), owner)


def has_files(folder: str, root: str = "") -> bool:
    """Tell whether anything but empty folders is in it, as the owner of ``root`` sees it. May raise OSError."""
    try:
        with acting_as(owner_of(status_of(root or folder, follow_symlinks=False))):
            return any(not one.is_dir(follow_symlinks=False) for one in _below(folder))
    except FileNotFoundError:
        return False


def is_unused(folder: str) -> bool:
    """Tell whether it has hidden names at most. Raises OSError where it cannot be listed."""
    return all(name.startswith(".") or name in OF_THE_SERVER for name in os.listdir(folder))


def copy(source: str, target: str, *, update: bool) -> int:
    """Copy the files that ``target`` lacks, with ``update`` also newer ones; return how many. None is seen in part."""
    copied = 0
    os.makedirs(target, exist_ok=True)
    for one in _below(source):
        place = Path(target, os.path.relpath(one.path, source))
        # The site goes on, and may delete it meanwhile.
        with suppress(FileNotFoundError):
            if one.is_dir(follow_symlinks=False):
                place.mkdir(stat.S_IMODE(one.stat().st_mode) | stat.S_IRWXU, exist_ok=True)
            elif one.is_symlink() or one.is_file():
                copied += _copy_file(Path(one.path), place, update)
    return copied


def copy_if_missing(file: Path, place: Path) -> None:
    """Without such a file, make only the folder in which the application will write it."""
    place.parent.mkdir(parents=True, exist_ok=True)
    if not file.is_symlink() and file.is_file():
        _copy_file(file, place, update=False)


def _copy_file(file: Path, place: Path, update: bool) -> bool:
    there = os.path.lexists(place)
    if there and not (update and file.lstat().st_mtime_ns > place.lstat().st_mtime_ns):
        return False
    part = place.with_name(f".ha-web-{uuid.uuid4().hex}")
    try:
        shutil.copy2(file, part, follow_symlinks=False)
        if there:
            part.replace(place)
        else:
            # Fails where somebody has written that name since.
            os.link(part, place, follow_symlinks=False)
    except FileExistsError:
        return False
    finally:
        part.unlink(missing_ok=True)
    return True


def _below(folder: str) -> Iterator[os.DirEntry[str]]:
    skipped = {os.path.join(folder, name) for name in OF_THE_SERVER}
    return below(folder, lambda one: one.path not in skipped)
