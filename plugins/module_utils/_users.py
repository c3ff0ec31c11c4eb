# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Work on files as another user than root."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from typing import NamedTuple

WEB_USER = "www-data"
# Its workers hold the keys of TLS.
NGINX_USER = "ha-web-nginx"
# nginx and Apache have this group, and no PHP has. Shared storage knows it by its number.
HTTPD_GROUP, HTTPD_GID = "ha-web-httpd", 60999


class User(NamedTuple):
    uid: int
    gid: int
    groups: Sequence[int] = ()


def status_of(share: str, follow_symlinks: bool = True) -> os.stat_result:
    """With some of its questions a recent NFS client asks for a delegation, and a squashed root is refused that."""
    for _attempt in range(9):
        with suppress(PermissionError):
            return os.stat(share, follow_symlinks=follow_symlinks)
    return os.stat(share, follow_symlinks=follow_symlinks)


def owner_of(found: os.stat_result, *groups: int) -> User:
    return User(found.st_uid, found.st_gid, groups)


@contextmanager
def acting_as(user: User) -> Iterator[None]:
    """Give up root's rights for a while. On shared storage root is nobody anyway."""
    if user.uid == os.geteuid() != 0:
        yield
        return
    before = User(os.geteuid(), os.getegid(), os.getgroups())
    try:
        os.setgroups(user.groups)
        os.setegid(user.gid)
        os.seteuid(user.uid)
        yield
    finally:
        os.seteuid(before.uid)
        os.setegid(before.gid)
        os.setgroups(before.groups)
