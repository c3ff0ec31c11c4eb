# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the steps of a release do with files and commands."""

from __future__ import annotations

import ctypes
import errno
import os
import shutil
import subprocess
import tarfile
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryFile
from typing import Any

from .model import ReleaseError

_AT_FDCWD, _RENAME_EXCHANGE = -100, 2
_CHUNK = 1 << 20


def run(command: list[str], lines: int = 10, **how: Any) -> str:
    """Return the last lines that a command has said; raise ReleaseError with them where it fails."""
    # Into a file: of a pipe, one would wait for all that the command has left running.
    with TemporaryFile(dir="/dev/shm") as said:
        how = {"stdin": subprocess.DEVNULL, **how}
        done = subprocess.run(command, stdout=said, stderr=said, check=False, **how)
        said.seek(max(0, said.seek(0, os.SEEK_END) - _CHUNK))
        words = "\n".join(said.read().decode(errors="replace").strip().splitlines()[-lines:])
    if done.returncode:
        raise ReleaseError(f"{words or 'nothing'} (status {done.returncode})")
    return words


def remove(path: Path) -> None:
    if not path.is_symlink() and path.is_dir():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)


def exchange(one: Path, other: Path) -> None:
    """Let two paths change places in one instant, whatever they are, and also where one of them is not there."""
    if not os.path.lexists(other):
        one.rename(other)
    elif not os.path.lexists(one):
        one.parent.mkdir(parents=True, exist_ok=True)
        other.rename(one)
    elif ctypes.CDLL(None, use_errno=True).renameat2(_AT_FDCWD, bytes(one), _AT_FDCWD, bytes(other), _RENAME_EXCHANGE):
        if (code := ctypes.get_errno()) != errno.EINVAL:
            raise OSError(code, os.strerror(code), str(other))
        # A file system that cannot.
        remove(other)
        one.rename(other)


def not_shipped(archive: str, folder: Path, paths: Iterable[str]) -> list[str]:
    """Return those paths of a release's folder that its archive lacks, or has with other content."""
    left = set(paths)
    if left:
        with suppress(FileNotFoundError), tarfile.open(archive, "r|gz") as members:
            for member in members:
                path = os.path.normpath(member.name)
                if path in left and _is_same(members, member, folder / path):
                    left.remove(path)
    return sorted(left)


def _is_same(members: tarfile.TarFile, member: tarfile.TarInfo, file: Path) -> bool:
    if member.issym() or file.is_symlink():
        return file.is_symlink() and os.readlink(file) == member.linkname
    if not (member.isfile() and file.is_file() and (shipped := members.extractfile(member))):
        return False
    with file.open("rb") as there:
        while (chunk := there.read(_CHUNK)) == shipped.read(_CHUNK):
            if not chunk:
                return True
    return False


def links_below(folder: str) -> Iterator[str]:
    """None is followed, nor asked what it leads to: that may be storage that does not answer."""
    with os.scandir(folder) as entries:
        for one in entries:
            if one.is_symlink():
                yield one.path
            elif one.is_dir():
                yield from links_below(one.path)
