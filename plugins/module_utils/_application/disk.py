# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the steps of a release do with files and commands."""

from __future__ import annotations

import ctypes
import errno
import math
import os
import signal
import subprocess
import tarfile
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, Any

from .. import _bounded, _trees
from .model import ReleaseError

_AT_FDCWD, _RENAME_EXCHANGE = -100, 2
_CHUNK = 1 << 20
# Once we are gone it reads for us: a command that outlives its run, and what that leaves, must not die of writing.
_HEIR = ["setsid", "--fork", "sh", "-c", "read -r _ <&1; exec cat >/dev/null"]


def run(command: list[str], lines: int = 10, seconds: float = math.inf, **how: Any) -> str:
    """Return the last lines that a command has said; raise ReleaseError with them where it fails.

    After ``seconds`` it is killed, with all in the session that it leads.
    """
    with _pipe() as (output, written), _pipe() as (is_gone, _held):
        subprocess.run(_HEIR, stdin=output, stdout=is_gone, stderr=subprocess.DEVNULL, cwd="/", check=True)
        how = {"stdin": subprocess.DEVNULL, **how}
        with subprocess.Popen(command, stdout=written, stderr=written, **how) as process:
            written.close()
            [said] = _bounded.tails(process, output, seconds=seconds)
            if process.poll() is None:
                _kill(process)
                said += f"\nkilled after {seconds:g} s"
    words = "\n".join(said.strip().splitlines()[-lines:])
    if process.returncode:
        raise ReleaseError(f"{words or 'nothing'} (status {process.returncode})")
    return words


def _kill(process: subprocess.Popen[bytes]) -> None:
    for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
        with suppress(ProcessLookupError):
            if process.pid in (pid, os.getsid(pid)):
                os.kill(pid, signal.SIGKILL)


@contextmanager
def _pipe() -> Iterator[tuple[IO[bytes], IO[bytes]]]:
    ends = os.pipe()
    with open(ends[0], "rb", buffering=0) as reader, open(ends[1], "wb", buffering=0) as writer:
        yield reader, writer


def remove(path: Path) -> None:
    _trees.remove(path)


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
    return (one.path for one in _trees.below(folder) if one.is_symlink())
