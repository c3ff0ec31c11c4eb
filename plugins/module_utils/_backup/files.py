# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Writes files of a backup into a folder that PHP may write to. No link is followed, and no file is seen in part."""

from __future__ import annotations

import os
import stat
import tarfile
import uuid
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, suppress
from functools import partial
from itertools import chain, islice
from pathlib import PurePosixPath
from typing import IO

from .model import BackupError

_FOLDER = os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW
_CHUNK = 1 << 20
RESTORED, REPLACED, SAME, KEPT = "restored", "replaced", "there already", "different, and left as they are"


def members(stream: IO[bytes]) -> Iterator[tuple[tarfile.TarInfo, IO[bytes] | None]]:
    """Yield those of a tar archive, each with its content, in constant memory."""
    with tarfile.open(fileobj=stream, mode="r|") as archive:
        while member := archive.next():
            yield member, archive.extractfile(member) if member.isfile() else None
            archive.members.clear()  # type: ignore[attr-defined]


class Writer:
    """Below ``top``. It deletes nothing that the backup lacks. ``counts`` has what became of files and links."""

    def __init__(self, top: str, overwrite: bool, device: int = 0) -> None:
        """With the ``device`` of a share, nothing is written into its bare mount point."""
        self._top, self._overwrite, self._device = top, overwrite, device
        self.counts: Counter[str] = Counter()

    @property
    def changed(self) -> bool:
        return bool(self.counts[RESTORED] or self.counts[REPLACED])

    def write(self, path: PurePosixPath, member: tarfile.TarInfo, content: IO[bytes] | None) -> None:
        with ExitStack() as stack:
            folder = os.open(self._top, _FOLDER & ~os.O_NOFOLLOW)
            stack.callback(os.close, folder)
            if self._device and os.fstat(folder).st_dev != self._device:
                raise BackupError(
                    f"The share {self._top} was unmounted meanwhile.", "Fix its storage, and restore again."
                )
            try:
                for name in path.parts if member.isdir() else path.parts[:-1]:
                    folder = self._enter(folder, name, member)
                    stack.callback(os.close, folder)
            except NotADirectoryError:
                self.counts[KEPT] += not member.isdir()
                return
            if not member.isdir():
                self.counts[self._place(folder, path.name, member, content)] += 1

    def _enter(self, folder: int, name: str, member: tarfile.TarInfo) -> int:
        """A folder above those of the backup is made like what it is to hold."""
        with suppress(FileNotFoundError):
            return os.open(name, _FOLDER, dir_fd=folder)
        with suppress(FileExistsError):
            os.mkdir(name, 0o700, dir_fd=folder)
        inner = os.open(name, _FOLDER, dir_fd=folder)
        _own(inner, member, member.mode | stat.S_IRWXU if member.isdir() else 0o755)
        return inner

    def _place(self, folder: int, name: str, member: tarfile.TarInfo, content: IO[bytes] | None) -> str:
        chunks = _chunks(content) if content else iter(())
        create = partial(_create, folder, name, member)
        try:
            there = os.lstat(name, dir_fd=folder)
        except FileNotFoundError:
            return create(chunks, replaces=False)
        if member.issym() and stat.S_ISLNK(there.st_mode) and os.readlink(name, dir_fd=folder) == member.linkname:
            return SAME
        may_replace = self._overwrite and not stat.S_ISDIR(there.st_mode)
        if not content or not stat.S_ISREG(there.st_mode) or there.st_size != member.size:
            return create(chunks, replaces=True) if may_replace else KEPT
        with open(os.open(name, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK, dir_fd=folder), "rb") as old:
            for equal, chunk in enumerate(chunks):
                if chunk != old.read(_CHUNK):
                    # The stream cannot be read again, and up to here the old file is the same.
                    old.seek(0)
                    whole = chain(islice(_chunks(old), equal), [chunk], chunks)
                    return create(whole, replaces=True) if may_replace else KEPT
        return SAME


def _chunks(file: IO[bytes]) -> Iterator[bytes]:
    return iter(partial(file.read, _CHUNK), b"")


def _create(folder: int, name: str, member: tarfile.TarInfo, chunks: Iterable[bytes], *, replaces: bool) -> str:
    part = f".ha-web-{uuid.uuid4().hex}"
    try:
        if member.issym():
            os.symlink(member.linkname, part, dir_fd=folder)
            if not os.geteuid():
                os.chown(part, member.uid, member.gid, dir_fd=folder, follow_symlinks=False)
        else:
            with open(os.open(part, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600, dir_fd=folder), "wb") as file:
                file.writelines(chunks)
                file.flush()
                _own(file.fileno(), member, member.mode)
                os.utime(file.fileno(), (member.mtime, member.mtime))
        if replaces:
            os.replace(part, name, src_dir_fd=folder, dst_dir_fd=folder)
            return REPLACED
        # Fails where somebody has written that name since.
        os.link(part, name, src_dir_fd=folder, dst_dir_fd=folder, follow_symlinks=False)
    except FileExistsError:
        return KEPT
    finally:
        with suppress(FileNotFoundError):
            os.unlink(part, dir_fd=folder)
    return RESTORED


def _own(handle: int, member: tarfile.TarInfo, mode: int) -> None:
    """Only root can give files away."""
    if not os.geteuid():
        os.chown(handle, member.uid, member.gid)
    os.chmod(handle, stat.S_IMODE(mode))
