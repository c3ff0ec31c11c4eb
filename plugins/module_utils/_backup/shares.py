# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A share as backups and restores need it: mounted, and with a user whom its server lets in."""

from __future__ import annotations

import os

from .._users import User, owner_of
from .model import BackupError


def device(mount: str) -> int:
    """Return what tells this mount from a later one. The empty mount point would pass for an empty share."""
    if not os.path.ismount(mount):
        raise BackupError(f"The share {mount} is not mounted.", "Fix its storage.", "share")
    return os.stat(mount).st_dev


def user_of(mount: str) -> User | None:
    """Return its owner where the server squashes root."""
    owner = owner_of(os.stat(mount))
    return None if not owner.uid or os.access(mount, os.R_OK | os.W_OK) else owner
