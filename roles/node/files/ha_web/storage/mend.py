# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Two faults that GlusterFS does not heal: files that a full disk has left half made, and folders made twice.

Nothing here removes a file, or chooses between two contents.
"""

from __future__ import annotations

import errno
import os
import socket
import stat
import time
import uuid
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import islice
from pathlib import Path
from subprocess import DEVNULL, PIPE, run
from typing import NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils._bounded import message, stream
from ansible_collections.lvs.ha_web.plugins.module_utils._trees import below

_ID = "trusted.gfid"
# A file that has changed since may be on its way in or out.
SETTLED_S = 5
# Of names in one question, and of folders in one that counts as empty.
_MOST = 100
_ANSWER_S = 5


def handle(brick: Path, gfid: str) -> Path:
    """Return the second name, by which GlusterFS finds a file or folder."""
    return brick / ".glusterfs" / gfid[:2] / gfid[2:4] / gfid


def give_handles(brick: Path) -> Iterator[str]:
    """Yield the empty files that had none. Without it a copy can be neither written nor healed."""
    brick = brick.resolve()
    search = ["-path", "./.glusterfs*", "-prune", "-o", "-type", "f", "-links", "1", "-empty", "-print0"]
    found = run(["ionice", "-c3", "find", ".", "-xdev", *search], cwd=brick, stdout=PIPE, check=False)
    for name in map(os.fsdecode, found.stdout.split(b"\0")[:-1]):
        with suppress(OSError, ValueError):
            _give_handle(brick, brick / name)
            yield name[1:]


def _give_handle(brick: Path, path: Path) -> None:
    """PHP may put a link in the place of a folder at any time, so all is asked of the open file."""
    file = os.open(path, os.O_PATH | os.O_NOFOLLOW)
    try:
        found, opened = os.fstat(file), f"/proc/self/fd/{file}"
        lone = stat.S_ISREG(found.st_mode) and (found.st_nlink, found.st_size) == (1, 0)
        if not lone or os.readlink(opened) != str(path) or 0 <= time.time() - found.st_ctime < SETTLED_S:
            raise OSError(errno.EAGAIN, "it has changed")
        place = handle(brick, str(uuid.UUID(bytes=os.getxattr(opened, _ID))))
        for folder in (place.parent.parent, place.parent):
            folder.mkdir(0o700, exist_ok=True)
        # Only with a descriptor does Python let the kernel follow the link.
        os.link(opened, place, src_dir_fd=file, follow_symlinks=True)
    finally:
        os.close(file)


def look_up(address: str, volume: str, paths: Iterable[str]) -> None:
    """Ask for files by their names, from a mount of its own. Only that makes a copy which is missing or has no ID."""
    mount = f"glusterfs --volfile-server={address} --volfile-id={volume} --log-file=/dev/null /mnt"
    # The client and its mount end with their namespaces.
    alone = ["timeout", "--signal=KILL", "120", "unshare", "--mount", "--pid", "--kill-child"]
    script = f'{mount} && cd /mnt && stat -- "$@"'
    names = (f".{one}" for one in islice(paths, _MOST) if one.startswith("/"))
    run([*alone, "sh", "-c", script, "sh", *names], stdout=DEVNULL, stderr=DEVNULL, check=False)


class Copy(NamedTuple):
    """Of a folder, on one brick. ``gfid`` is empty where the brick lacks it."""

    gfid: str
    has_files: bool


def waiting(brick: Path) -> set[str]:
    """Return the folders whose creation has not reached all bricks, each as its parent's ID and its name in hex."""
    changes = (brick / ".glusterfs/indices/entry-changes").glob("*/*")
    names = ((one.parent.name, one.name) for one in islice(changes, 100 * _MOST))
    folders = (f"{gfid}/{os.fsencode(name).hex()}" for gfid, name in names if _is_folder(handle(brick, gfid) / name))
    return set(islice(folders, _MOST))


def _is_folder(path: Path) -> bool:
    return not os.path.islink(path) and os.path.isdir(path)


def name_of(folder: str) -> tuple[str, str]:
    """Return its parent's ID, and its name. Raises ValueError."""
    gfid, coded = folder.split("/")
    if (name := os.fsdecode(bytes.fromhex(coded))) in ("", ".", "..") or "/" in name:
        raise ValueError(folder)
    return str(uuid.UUID(gfid)), name


def copy_of(brick: Path, folder: str) -> Copy:
    """Raises OSError, also if it is no folder there, and ValueError."""
    gfid, name = name_of(folder)
    path = handle(brick, gfid) / name
    if os.path.isdir(path.parent) and not os.path.lexists(path):
        return Copy("", False)
    if not _is_folder(path):
        raise NotADirectoryError(path)
    inside = list(islice(below(str(path)), _MOST))
    has_files = len(inside) == _MOST or not all(one.is_dir(follow_symlinks=False) for one in inside)
    return Copy(os.getxattr(path, _ID, follow_symlinks=False).hex(), has_files)


def copies_on(host: str, port: int, volume: str, folders: Sequence[str]) -> dict[str, Copy]:
    """Ask a host's ha-web-local-reads. Raises OSError and ValueError."""
    with socket.create_connection((host, port), _ANSWER_S) as connection:
        connection.sendall(f"{' '.join(f'{volume}/{one}' for one in folders)}\n".encode())
        said = message(stream(connection, 2**20, _ANSWER_S).readline(), {str: {"gfid": str, "has_files": bool}})
    return {one: Copy(its["gfid"], its["has_files"]) for one in folders if (its := said.get(f"{volume}/{one}"))}


def source(copies: Mapping[str, Copy]) -> str:
    """Return the brick whose copy is to replace the others; nothing if they agree, or if one of those has files.

    A copy that only one brick has takes no write, so none of those that go can get a file meanwhile.
    """
    counts = Counter(one.gfid for one in copies.values() if one.gfid)
    if len(counts) < 2:
        return ""
    brick, best = max(sorted(copies.items()), key=lambda its: (counts[its[1].gfid], its[1].has_files))
    return "" if any(one.has_files for one in copies.values() if one.gfid != best.gfid) else brick
