# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The search through folders, as Apache's user and in a process of its own: a share may never answer."""

from __future__ import annotations

import glob
import json
import os
import pwd
import queue
import select
import signal
import stat
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import NamedTuple

from .._application.model import is_below
from .._users import HTTPD_GID
from . import top
from .denials import ALL, denials, rewrites

# A link that leads to where PHP can write; a folder whose search has not ended.
LINK, UNFINISHED = "link", "unfinished"
# What the rules at the top of a release keep from strangers, and Apache does not.
UNFOLLOWED = "unfollowed"
# A silent share holds one of them, and the others go on.
_THREADS = 8
_LARGEST = 256 * 1024
_GRACE_S = 5
# Findings. With more, the search counts as unfinished.
_MOST = 5000


class Found(NamedTuple):
    """The kind is one of the above, or of the denials. ``below`` leads from ``url`` to what a rewrite rule guards."""

    host: str
    url: str
    kind: str
    below: str = ""


@dataclass(frozen=True)
class Folder:
    """Nothing is looked at below the URLs in ``skipped``. ``start`` is the URL of the last alias, link or share."""

    host: str
    url: str
    path: str
    skipped: tuple[str, ...]
    start: str
    # The real folders of the links on the way: a link to above one of them is a loop.
    linked_from: tuple[str, ...] = ()
    is_link: bool = False
    # For the top of a release, where Apache does not apply all rules: the uploads, and the paths that are settled.
    release: tuple[tuple[str, ...], tuple[str, ...]] | None = None


def search(folders: Sequence[Folder], writable: Sequence[str], user: str, seconds: float) -> list[Found]:
    """Return what is found within the time, the upper folders first."""
    reading, writing = os.pipe()
    child = os.fork()
    if not child:
        try:
            _detach(writing, user)
            found = _Search(writable).run(folders, seconds)
            with open(writing, "w", encoding="ascii") as pipe:
                pipe.write(f"{json.dumps(found)}\n")
        finally:
            os._exit(0)
    os.close(writing)
    with open(reading, encoding="ascii") as pipe:
        answer = pipe.readline() if select.select([pipe], [], [], seconds + _GRACE_S)[0] else ""
    os.kill(child, signal.SIGKILL)
    # Not even that ends a process which waits for some file systems.
    threading.Thread(target=os.waitpid, args=(child, 0), daemon=True).start()
    if not answer.endswith("\n"):
        return [Found(one.host, one.url, UNFINISHED) for one in folders]
    return [Found(*one) for one in json.loads(answer)]


def _detach(kept: int, user: str) -> None:
    """Hold none of Ansible's connections open, and stop being root: PHP may have made any link."""
    os.closerange(0, kept)
    os.closerange(kept + 1, 65536)
    if os.getuid() == 0:
        account = pwd.getpwnam(user)
        # With Apache's groups.
        os.initgroups(user, account.pw_gid)
        os.setgid(HTTPD_GID)
        os.setuid(account.pw_uid)


class _Search:
    def __init__(self, writable: Sequence[str]) -> None:
        self._writable = writable
        self._waiting: queue.SimpleQueue[Folder] = queue.SimpleQueue()
        self._changed = threading.Condition()
        self._unfinished: set[Folder] = set()
        self._found: set[Found] = set()

    def run(self, folders: Sequence[Folder], seconds: float) -> list[Found]:
        end = time.monotonic() + seconds
        for folder in folders:
            self._add(folder)
        for _number in range(_THREADS):
            threading.Thread(target=self._work, daemon=True).start()
        with self._changed:
            self._changed.wait_for(lambda: not self._unfinished, end - time.monotonic())
            return sorted(self._found | {Found(one.host, one.start, UNFINISHED) for one in self._unfinished})

    def _add(self, folder: Folder) -> None:
        if not any(is_below(folder.url, url) for url in folder.skipped):
            with self._changed:
                self._unfinished.add(folder)
            self._waiting.put(folder)

    def _tell(self, folder: Folder, kind: str, below: str = "") -> None:
        with self._changed:
            has_room = len(self._found) < _MOST
            self._found.add(
                Found(folder.host, folder.url, kind, below) if has_room else Found(folder.host, "", UNFINISHED)
            )

    def _work(self) -> None:
        while True:
            folder = self._waiting.get()
            # What Apache's user cannot read is not served either.
            with suppress(OSError):
                self._visit(folder)
            with self._changed:
                self._unfinished.discard(folder)
                if not self._unfinished:
                    self._changed.notify()

    def _visit(self, folder: Folder) -> None:
        path = os.path.realpath(folder.path) if folder.url == folder.start else folder.path
        if folder.is_link:
            if any(is_below(one, path) for one in folder.linked_from) or not os.path.isdir(path):
                return
            if self._is_writable(path) and not self._is_writable(folder.linked_from[-1]):
                self._tell(folder, LINK)
        with suppress(OSError):
            text = read(f"{path}/.htaccess")
            if folder.release and not folder.url:
                for url in top.unfollowed(text, files(path), *folder.release):
                    self._tell(folder, UNFOLLOWED, url)
                if top.conditional(text):
                    self._tell(folder, UNFOLLOWED)
            for kind in denials(text):
                self._tell(folder, kind)
            for kind, beginning in rewrites(text):
                inside = beginning.removeprefix(f"{folder.url}/").lstrip("/")
                if (below := _existing(path, inside)) is not None:
                    self._tell(folder, kind, below)
        # The links among uploads may lead anywhere. A site that is on a share as a whole has links of its own.
        follows = folder.start == "" or not self._is_writable(path)
        with os.scandir(path) as entries:
            for entry in entries:
                hidden = entry.name.startswith(".") and entry.name != ".well-known"
                link = entry.is_symlink()
                if not hidden and (follows if link else entry.is_dir(follow_symlinks=False)):
                    url = f"{folder.url}/{entry.name}"
                    start = url if link or entry.path in self._writable else folder.start
                    way = (*folder.linked_from, path) if link else folder.linked_from
                    self._add(replace(folder, url=url, path=entry.path, start=start, linked_from=way, is_link=link))

    def _is_writable(self, path: str) -> bool:
        return any(is_below(path, one) for one in self._writable)


def files(root: str) -> Iterator[str]:
    """Yield the URLs of the files of a release. No link is followed, and no folder that is closed to all."""
    for folder, inner, names in os.walk(root):
        if ".htaccess" in names and folder != root and denials(read(f"{folder}/.htaccess")) == {ALL}:
            inner.clear()
        else:
            yield from (f"{folder[len(root) :]}/{name}" for name in names)


def _existing(folder: str, beginning: str) -> str | None:
    """The path in a folder that holds all whose names begin like that; None where there is no such file."""
    whole = f"/{beginning}".rstrip("/")
    if os.path.exists(folder + whole):
        return whole
    others = glob.iglob(f"{glob.escape(f'{folder}/{beginning}')}*")
    return whole.rpartition("/")[0] if any(others) else None


def read(path: str) -> str:
    """Without waiting for a FIFO, or reading a device."""
    with open(os.open(path, os.O_RDONLY | os.O_NONBLOCK), "rb") as file:
        return file.read(_LARGEST).decode(errors="replace") if stat.S_ISREG(os.fstat(file.fileno()).st_mode) else ""
