# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Writes files of a backup into a folder that PHP may write to. No link is followed, and no file is seen in part."""

from __future__ import annotations

import os
import shutil
import stat
import time
import uuid
from collections import Counter
from contextlib import ExitStack, suppress
from functools import partial
from pathlib import PurePosixPath
from typing import IO, Union

from .._users import User, acting_as
from .model import BackupError

_FOLDER = os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW
_CHUNK = 1 << 20
RESTORED, REPLACED, SAME, KEPT = "restored", "replaced", "there already", "different, and left as they are"
# Of a file, or where a link points.
Content = Union[IO[bytes], str]


class Writer:
    """Below ``top``. It deletes nothing that the backup lacks. ``counts`` has what became of files and links."""

    def __init__(self, top: str, overwrite: bool, device: int = 0, user: User | None = None) -> None:
        """With the ``device`` of a share, nothing is written into its bare mount point. It writes as ``user``."""
        self._top, self._overwrite, self._device, self._user = top, overwrite, device, user
        # The last folder stays open: on shared storage each name of a path is a question to a server.
        self._open: dict[tuple[str, ...], int] = {}
        self.counts: Counter[str] = Counter()

    @property
    def changed(self) -> bool:
        return bool(self.counts[RESTORED] or self.counts[REPLACED])

    def close(self) -> None:
        if self._open:
            os.close(self._open.popitem()[1])

    def write(self, path: PurePosixPath, source: str, like: os.stat_result) -> None:
        """Copy a folder, file or link that only root can reach."""
        is_folder = stat.S_ISDIR(like.st_mode)
        with ExitStack() as stack:
            content: Content = os.readlink(source) if stat.S_ISLNK(like.st_mode) else ""
            if stat.S_ISREG(like.st_mode):
                content = stack.enter_context(open(source, "rb"))
            if self._user:
                stack.enter_context(acting_as(self._user))
            try:
                folder = self._folder(path.parts if is_folder else path.parts[:-1], like)
            except NotADirectoryError:
                self.counts[KEPT] += not is_folder
                return
            if not is_folder:
                self.counts[self._place(folder, path.name, like, content)] += 1

    def _folder(self, names: tuple[str, ...], like: os.stat_result) -> int:
        if names not in self._open:
            self.close()
            with ExitStack() as stack:
                folder = os.open(self._top, _FOLDER & ~os.O_NOFOLLOW)
                stack.callback(os.close, folder)
                if self._device and os.fstat(folder).st_dev != self._device:
                    text = f"The share {self._top} was unmounted meanwhile."
                    raise BackupError(text, "Fix its storage, and restore again.")
                for name in names:
                    folder = _enter(folder, name, like)
                    stack.callback(os.close, folder)
                self._open[names] = os.dup(folder)
        return self._open[names]

    def _place(self, folder: int, name: str, like: os.stat_result, content: Content) -> str:
        try:
            there = os.lstat(name, dir_fd=folder)
        except FileNotFoundError:
            return _create(folder, name, like, content, replaces=False)
        if isinstance(content, str):
            if stat.S_ISLNK(there.st_mode) and os.readlink(name, dir_fd=folder) == content:
                return SAME
        elif stat.S_ISREG(there.st_mode) and there.st_size == like.st_size:
            with open(os.open(name, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK, dir_fd=folder), "rb") as old:
                if all(chunk == old.read(len(chunk)) for chunk in iter(partial(content.read, _CHUNK), b"")):
                    return SAME
            content.seek(0)
        may_replace = self._overwrite and not stat.S_ISDIR(there.st_mode)
        return _create(folder, name, like, content, replaces=True) if may_replace else KEPT


def _enter(folder: int, name: str, like: os.stat_result) -> int:
    """A folder above those of the backup is made like what it is to hold."""
    with suppress(FileNotFoundError):
        return os.open(name, _FOLDER, dir_fd=folder)
    with suppress(FileExistsError):
        os.mkdir(name, 0o700, dir_fd=folder)
    inner = os.open(name, _FOLDER, dir_fd=folder)
    _own(inner, like, like.st_mode | stat.S_IRWXU if stat.S_ISDIR(like.st_mode) else 0o755)
    return inner


def _create(folder: int, name: str, like: os.stat_result, content: Content, *, replaces: bool) -> str:
    part = f".ha-web-{uuid.uuid4().hex}"
    try:
        if isinstance(content, str):
            os.symlink(content, part, dir_fd=folder)
            if not os.geteuid():
                os.chown(part, like.st_uid, like.st_gid, dir_fd=folder, follow_symlinks=False)
        else:
            with open(os.open(part, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600, dir_fd=folder), "wb") as file:
                shutil.copyfileobj(content, file, _CHUNK)
                file.flush()
                _own(file.fileno(), like, like.st_mode)
                # nginx, browsers and PHP keep what they have cached of a file unless it has become newer.
                changed = _after(folder, name) if replaces else like.st_mtime_ns
                os.utime(file.fileno(), ns=(changed, changed))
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


def _after(folder: int, name: str) -> int:
    """Return a time that is later than that of a file, also in whole seconds."""
    with suppress(FileNotFoundError):
        return max(time.time_ns(), os.lstat(name, dir_fd=folder).st_mtime_ns + 10**9)
    return time.time_ns()


def _own(handle: int, like: os.stat_result, mode: int) -> None:
    """Only root can give files away."""
    if not os.geteuid():
        os.chown(handle, like.st_uid, like.st_gid)
    os.chmod(handle, stat.S_IMODE(mode))
