# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""PHP's sessions on a web server: what stands against their folders, and how their rows get to another pool."""

from __future__ import annotations

import grp
import hashlib
import os
import pwd
import stat
from collections.abc import Iterator, Mapping, Sequence
from contextlib import nullcontext, suppress
from typing import Any

from ._atomic_write import replace
from ._users import User, acting_as

Pool = Mapping[str, Any]
LOCAL_SESSIONS = "/var/lib/php/ha-web-sessions"
# The handler of sessions in the database, and a script for each pool that starts it.
DATABASE_SESSIONS = "/etc/ha-web-php-sessions"
# As many as the kernel follows.
_LINKS = 40


def replaceable(pools: Sequence[Pool]) -> list[str]:
    """Return the links and folders by which a pool could lead root elsewhere, on the way to any pool's sessions."""
    uids = {_uid(pool) for pool in pools}
    gids = {_gid(pool) for pool in pools}
    found = []
    for pool in pools:
        for path, one in _way(pool["session_path"]):
            # In a sticky folder, such as /tmp, nobody can replace what is root's.
            guarded = stat.S_ISLNK(one.st_mode) or one.st_mode & stat.S_ISVTX
            writable = one.st_mode & stat.S_IWOTH or (one.st_mode & stat.S_IWGRP and one.st_gid in gids)
            if one.st_uid in uids or (writable and not guarded):
                found.append(path)
    return list(dict.fromkeys(found))


def of_other_users(pools: Sequence[Pool], reader: str = "") -> list[str]:
    """Return the pools' folders that belong to a former user. PHP opens no session file of another user.

    On shared storage they are looked at as ``reader``. Storage that does not answer is left to the role.
    """
    found = []
    for pool in pools:
        path, uid = pool["session_path"], _uid(pool)
        with suppress(OSError, KeyError), acting_as(User(*pwd.getpwnam(reader)[2:4])) if reader else nullcontext():
            # Root gives an empty folder on the local disk to the new user.
            if os.lstat(path).st_uid not in (uid, 0) and (reader or os.listdir(path)):
                found.append(path)
    return found


def pass_on(former: str, key: str, user: User) -> None:
    """Let the pool with this key take over the rows that the pool with the former one has by now."""
    path = f"{DATABASE_SESSIONS}/former-{hashlib.sha256(key.encode()).hexdigest()}"
    replace(path, former, 0o640, owner=(0, user.gid))


def _way(target: str) -> Iterator[tuple[str, os.stat_result]]:
    """Yield the folders and links that lead to a path, as far as they exist; its own folder is none of them."""
    folder, names, links = "/", target.split("/"), 0
    with suppress(FileNotFoundError, NotADirectoryError):
        while names and links < _LINKS:
            path = os.path.normpath(os.path.join(folder, names.pop(0)))
            found = os.lstat(path)
            if stat.S_ISLNK(found.st_mode):
                yield path, found
                leads_to, links = os.readlink(path), links + 1
                folder, names = "/" if os.path.isabs(leads_to) else folder, leads_to.split("/") + names
            elif names:
                yield path, found
                folder = path


def _uid(pool: Pool) -> int | None:
    with suppress(KeyError):
        return pwd.getpwnam(pool["user"]).pw_uid
    return pool["uid"] or None


def _gid(pool: Pool) -> int | None:
    with suppress(KeyError):
        return grp.getgrnam(pool["group"]).gr_gid
    return pool["gid"] or None
