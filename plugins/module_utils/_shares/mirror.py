# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Makes one share like another that is in use.

On most shares root is nobody, so no one user can read all files, and rsync is of no use. What root is refused is done
as the file's owner. Folders are held open and no link is followed: the files are the web server's, and may change.
"""

from __future__ import annotations

import errno
import hashlib
import os
import re
import secrets
import shutil
import stat
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from itertools import takewhile
from typing import NamedTuple, TypeVar

from .._users import acting_as, owner_of, status_of
from .mounts import ShareError

_T = TypeVar("_T")
Record = Callable[[str, int], object]

MARK = ".ha-web-move"
# What file systems and filers keep at the top of a share. Further down these are names like any other.
OF_THE_SERVER = frozenset({"lost+found", ".snapshot", ".snap", ".zfs", ".trashcan", "#recycle", "@eaDir"})
# Some filers show this one in every folder: it is theirs as long as every folder above has it too.
_IN_EVERY_FOLDER = frozenset({".snapshot"})
# What NFS calls a file that was deleted while open.
_DELETED = re.compile(r"\.nfs[0-9a-f]{16,}")
_KINDS = (stat.S_IFDIR, stat.S_IFREG, stat.S_IFLNK)
# A file that was written within so many seconds may change again without a new time.
_YOUNG_S = 3
# Each level holds two folders open.
_DEEPEST = 200
_GONE = (errno.ENOENT, errno.ESTALE)


class Folder:
    """An open folder, and the means to work in it."""

    def __init__(self, descriptor: int, path: str = "", hidden: frozenset[str] = OF_THE_SERVER) -> None:
        self.fd, self.path, self.found, self._hidden = descriptor, path, os.fstat(descriptor), hidden
        self._hidden_below: frozenset[str] = frozenset()

    def __enter__(self) -> Folder:
        return self

    def __exit__(self, *_error: object) -> None:
        os.close(self.fd)

    def do(self, work: Callable[[], _T], owner: os.stat_result | None = None) -> _T:
        """Do something as an owner, else as the folder's, else as root."""
        for who in filter(None, (owner, self.found)):
            try:
                with acting_as(owner_of(who, self.found.st_gid)):
                    return work()
            except PermissionError:
                continue
        return work()

    def open(self, name: str, flags: int, owner: os.stat_result | None = None) -> int:
        return self.do(partial(os.open, name, flags | os.O_NOFOLLOW | os.O_NONBLOCK, 0o600, dir_fd=self.fd), owner)

    def enter(self, name: str, owner: os.stat_result) -> Folder:
        if self.path.count("/") >= _DEEPEST:
            raise ShareError(f"{self.path[:200]}... is more than {_DEEPEST} folders deep. Remove that folder.")
        descriptor = self.open(name, os.O_DIRECTORY, owner)
        # A server may refuse root even the attributes.
        return self.do(partial(Folder, descriptor, f"{self.path}{name}/", self._hidden_below), owner)

    def entries(self) -> dict[str, os.stat_result]:
        return self.do(lambda: dict(self._entries()))

    def files(self) -> dict[str, os.stat_result]:
        """The entries without the share's mark."""
        return {name: found for name, found in self.entries().items() if self.path or name != MARK}

    def _entries(self) -> Iterator[tuple[str, os.stat_result]]:
        names = os.listdir(self.fd)
        self._hidden_below = self._hidden.intersection(_IN_EVERY_FOLDER, names)
        for name in names:
            if name not in self._hidden and not _DELETED.fullmatch(name):
                with _unless_gone():
                    found = os.lstat(name, dir_fd=self.fd)
                    if stat.S_IFMT(found.st_mode) in _KINDS:
                        yield name, found

    def remove(self, name: str, found: os.stat_result) -> None:
        if stat.S_ISDIR(found.st_mode):
            with self.enter(name, found) as inner:
                for entry in inner.entries().items():
                    inner.remove(*entry)
        self.do(partial(os.rmdir if stat.S_ISDIR(found.st_mode) else os.unlink, name, dir_fd=self.fd))


def top(path: str) -> Folder:
    with acting_as(owner_of(status_of(path))):
        return Folder(os.open(path, os.O_DIRECTORY))


@contextmanager
def _unless_gone(allowed: bool = True) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        if not allowed or error.errno not in _GONE:
            raise


def _digest(text: str) -> str:
    return hashlib.sha256(os.fsencode(text)).hexdigest()[:24]


class Mark:
    """The file at the top of an unfinished copy. It names one move, and lists what that move has put on the share.

    Only that may be deleted or overwritten: the share may have been in use since. The list holds digests, because
    visitors may then be able to read it.
    """

    def __init__(self, share: Folder, source: str) -> None:
        self._share, self._move, self.title = share, _digest(source), _title(share, share.entries())
        # What a file is called until it is complete.
        self.partial = f"{MARK}.{self._move}"

    def is_of_this_move(self) -> bool:
        return self.title.startswith(f"{self._move} ".encode())

    def create(self) -> None:
        self.title = f"{self._move} {secrets.token_hex(12)}\n".encode()
        finish(self._share)
        with open(self._share.open(MARK, os.O_WRONLY | os.O_CREAT | os.O_EXCL), "wb", buffering=0) as file:
            self._share.do(partial(file.write, self.title))

    @contextmanager
    def recording(self) -> Iterator[Record]:
        """Yield a function that lists a path, with its time, before it is made."""
        descriptor = self._share.open(MARK, os.O_WRONLY | os.O_APPEND)
        try:
            yield lambda path, written: self._share.do(partial(os.write, descriptor, _line(path, written)))
        finally:
            os.close(descriptor)

    def strangers(self) -> Iterator[str]:
        """The paths on the share that this move has not made, or that were written since."""
        listed: set[bytes] = set()
        if self.is_of_this_move():
            with open(self._share.open(MARK, os.O_RDONLY), "rb") as file:
                listed = self._share.do(
                    lambda: set(takewhile(lambda line: line.endswith(b"\n"), iter(partial(file.readline, 100), b"")))
                )
        return self._unlisted(self._share, listed)

    def _unlisted(self, folder: Folder, listed: set[bytes]) -> Iterator[str]:
        for name, found in sorted(folder.files().items()):
            is_folder = stat.S_ISDIR(found.st_mode)
            if name != self.partial and _line(folder.path + name, 0 if is_folder else found.st_mtime_ns) not in listed:
                yield folder.path + name
            elif is_folder:
                with folder.enter(name, found) as inner:
                    yield from self._unlisted(inner, listed)


def _line(path: str, written_ns: int) -> bytes:
    """Not all servers keep parts of a second."""
    return f"{_digest(f'{written_ns // 10**9} {path}')}\n".encode()


def _title(folder: Folder, entries: dict[str, os.stat_result]) -> bytes:
    """The first line of a folder's mark, which no other mark has; empty without one."""
    if (found := entries.get(MARK)) and stat.S_ISREG(found.st_mode):
        with _unless_gone(), open(folder.open(MARK, os.O_RDONLY, found), "rb") as file:
            return folder.do(partial(file.readline, 100), found)
    return b""


def begin(old: Folder, new: Folder, source: str) -> bool:
    """Mark the new share as a copy of source, unless it has the files already; return whether to copy."""
    # One of a move that was given up.
    finish(old)
    remedy = "Empty it, or use it as it is with -e nfs_copy=false."
    there, mark = new.entries(), Mark(new, source)
    if there and MARK not in there:
        if lacks := next(_missing(old, new), ""):
            raise ShareError(f"the new share is not empty, and lacks {lacks}. {remedy}")
        return False
    if stranger := next(mark.strangers(), ""):
        raise ShareError(
            f"the new share holds an unfinished copy, and {stranger}, which this move has not put there."
            f" Save what you need of it. {remedy}"
        )
    try:
        if not mark.is_of_this_move():
            mark.create()
    except OSError as error:
        raise ShareError(
            f"the new share is not writable: {error.strerror}. Export it read-write, and make www-data its owner."
        ) from error
    # Both are one, under two addresses.
    if _title(old, old.entries()) == mark.title:
        finish(new)
        return False
    return True


def finish(new: Folder) -> None:
    """From now on its files are nobody's copy."""
    if (found := new.entries().get(MARK)) and stat.S_ISREG(found.st_mode):
        with _unless_gone():
            new.remove(MARK, found)


def _missing(old: Folder, new: Folder) -> Iterator[str]:
    wanted, there = old.files(), new.files()
    for name, found in sorted(wanted.items()):
        with _unless_gone():
            if name not in there:
                # Is it still there?
                old.do(partial(os.lstat, name, dir_fd=old.fd))
                yield old.path + name
            elif stat.S_ISDIR(found.st_mode):
                with old.enter(name, found) as source, new.enter(name, there[name]) as target:
                    yield from _missing(source, target)


class _Pass(NamedTuple):
    mark: Mark
    record: Record
    last: bool


def mirror(old: Folder, new: Folder, source: str, last: bool) -> int:
    """Copy what differs and remove what has gone; return how many files were copied. Nobody writes during the last."""
    mark = Mark(new, source)
    if not mark.is_of_this_move():
        raise ShareError(f"the new share is no longer an unfinished copy of {source}. Is another run moving it?")
    with mark.recording() as record:
        return _mirror(old, new, _Pass(mark, record, last))


def _mirror(old: Folder, new: Folder, run: _Pass) -> int:
    wanted, there, copied = old.files(), new.files(), 0
    # The new share lies inside the old one.
    if _title(old, wanted) == run.mark.title:
        return 0
    # Of a run that was cut short.
    if left := there.pop(run.mark.partial, None):
        new.remove(run.mark.partial, left)
    for name in sorted({*wanted, *there}):
        found, copy = wanted.get(name), there.get(name)
        try:
            if copy and not (found and _traits(found) == _traits(copy)):
                new.remove(name, copy)
                copy = None
            with _unless_gone(not run.last):
                if found and stat.S_ISDIR(found.st_mode):
                    if not copy:
                        run.record(new.path + name, 0)
                        new.do(partial(os.mkdir, name, 0o700, dir_fd=new.fd), found)
                        _give(new, name, found)
                    copied += _folder(old, new, name, found, run)
                elif found and not copy:
                    _file(old, new, name, found, run)
                    copied += 1
        except OSError as error:
            remedy = "Use no_root_squash on both shares for the move." if isinstance(error, PermissionError) else ""
            raise ShareError(f"{old.path}{name} cannot be copied: {error.strerror}. {remedy}".strip()) from error
    return copied


def _traits(found: os.stat_result) -> tuple[int, ...]:
    """What a copy that can stay has in common with its original. Not all servers keep parts of a second."""
    if stat.S_ISDIR(found.st_mode):
        return found.st_uid, found.st_gid
    return found.st_uid, found.st_gid, found.st_mode, found.st_size, int(found.st_mtime)


def _folder(old: Folder, new: Folder, name: str, found: os.stat_result, run: _Pass) -> int:
    with old.enter(name, found) as source, new.enter(name, found) as target:
        # Its owner must be able to fill it.
        if target.found.st_mode != found.st_mode | stat.S_IRWXU:
            target.do(partial(os.chmod, target.fd, stat.S_IMODE(found.st_mode) | stat.S_IRWXU))
        copied = _mirror(source, target, run)
        if run.last and ~found.st_mode & stat.S_IRWXU:
            target.do(partial(os.chmod, target.fd, stat.S_IMODE(found.st_mode)))
        return copied


def _file(old: Folder, new: Folder, name: str, found: os.stat_result, run: _Pass) -> None:
    # With another time it is copied again.
    written = found.st_mtime_ns if run.last or found.st_mtime < time.time() - _YOUNG_S else 0
    draft = run.mark.partial
    try:
        _write(old, new, name, found, draft)
        new.do(partial(os.utime, draft, ns=(found.st_atime_ns, written), dir_fd=new.fd, follow_symlinks=False), found)
        run.record(new.path + name, written)
        new.do(partial(os.rename, draft, name, src_dir_fd=new.fd, dst_dir_fd=new.fd), found)
    except OSError:
        with suppress(OSError):
            new.do(partial(os.unlink, draft, dir_fd=new.fd), found)
        raise


def _write(old: Folder, new: Folder, name: str, found: os.stat_result, draft: str) -> None:
    if stat.S_ISLNK(found.st_mode):
        leads_to = old.do(partial(os.readlink, name, dir_fd=old.fd))
        new.do(partial(os.symlink, leads_to, draft, dir_fd=new.fd), found)
        _give(new, draft, found)
        return
    anew = os.O_WRONLY | os.O_CREAT | os.O_EXCL
    with open(old.open(name, os.O_RDONLY, found), "rb") as source, open(new.open(draft, anew, found), "wb") as copy:
        _give(new, draft, found)
        with acting_as(owner_of(found)):
            shutil.copyfileobj(source, copy, 1 << 20)
            copy.flush()
            os.fsync(copy.fileno())
            os.chmod(copy.fileno(), stat.S_IMODE(found.st_mode))


def _give(new: Folder, name: str, found: os.stat_result) -> None:
    """Give it to the owner of its original, where another had to create it."""
    made = new.do(partial(os.lstat, name, dir_fd=new.fd))
    if (made.st_uid, made.st_gid) != (found.st_uid, found.st_gid):
        new.do(partial(os.chown, name, found.st_uid, found.st_gid, dir_fd=new.fd, follow_symlinks=False), found)
