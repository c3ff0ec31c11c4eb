# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A share as backups and restores need it: mounted, and with a user whom its server lets in."""

from __future__ import annotations

import os
import stat

from .._users import HTTPD_GID, User, owner_of, status_of
from .model import BackupError


def device(mount: str) -> int:
    """Return what tells this mount from a later one. The empty mount point would pass for an empty share."""
    if not os.path.ismount(mount):
        raise BackupError(f"The share {mount} is not mounted.", "Fix its storage.", "share")
    return os.stat(mount).st_dev


class Owners:
    """An application's own user may have come, changed or gone since a backup. Its files tell by their group."""

    def __init__(self, mount: str) -> None:
        self._share = os.stat(mount) if mount else None
        self._former: set[int] = set()

    def update(self, staged: str, like: os.stat_result) -> os.stat_result:
        """Give a staged file to the user that its share has today. Folders come before their files."""
        self._former |= {like.st_uid} if like.st_gid == HTTPD_GID else set()
        if not (self._share and (self._share.st_gid == HTTPD_GID or like.st_uid in self._former)):
            return like
        os.chown(staged, self._share.st_uid, self._share.st_gid, follow_symlinks=False)
        if stat.S_ISDIR(like.st_mode):
            os.chmod(staged, stat.S_IMODE(like.st_mode) & ~stat.S_ISGID | self._share.st_mode & stat.S_ISGID)
        return os.lstat(staged)


def user_of(mount: str) -> User | None:
    """Return its owner where the server squashes root."""
    owner = owner_of(status_of(mount))
    return None if not owner.uid or os.access(mount, os.R_OK | os.W_OK) else owner
