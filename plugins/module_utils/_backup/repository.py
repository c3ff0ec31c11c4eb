# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What is done with the repository as a whole."""

from __future__ import annotations

import time
from collections.abc import Iterable

from .._atomic_write import replace
from .catalogue import COMPLETE, TAG, Catalogue, tags
from .model import PRUNE, BackupError, count
from .restic import Restic

# A command line has room for many more.
_AT_ONCE = 500


def catalogue(restic: Restic) -> Catalogue:
    return Catalogue(restic.json("snapshots", "--no-lock", f"--tag={TAG}") or (), time.time())


def connect(restic: Restic, may_create: bool) -> tuple[str, bool]:
    """Return the repository's ID, and whether it was created now."""
    settings, created = restic.settings, False
    try:
        identity = restic.identity()
    except BackupError as error:
        if error.cause != "absent" or not may_create:
            raise
        restic.once("init")
        identity, created = restic.identity(), True
    if settings.read("repository") != settings.fingerprint:
        replace(str(settings.path("repository")), settings.fingerprint)
    return identity, created


def prune(restic: Restic, found: Catalogue, site: str, *options: str) -> str:
    """Remove the site's backups that no rule keeps, and say how many. One that has ended since ``found`` stays."""
    if not restic.settings.keep:
        return "All backups are kept."
    if restic.settings.append_only:
        return f"Old backups stay until {PRUNE}."
    ids = expired(restic, found, site)
    remove(restic, ids, *options)
    return f"Removed {count(sum(one.id in ids for one in found.backups), 'old backup')}."


def expired(restic: Restic, found: Catalogue, site: str, spared: Iterable[str] = ()) -> list[str]:
    """Return the snapshots that no rule keeps. The complete backups that are ``spared`` stay too."""
    rules = [f"--keep-{rule}={number}" for rule, number in restic.settings.keep.items()]
    chosen = (f"--host={site}", tags({"kind": COMPLETE}), "--group-by=host")
    groups = restic.json("forget", "--dry-run", "--no-lock", *chosen, *rules)
    return found.expired(site, {*spared, *(one["id"] for group in groups or () for one in group["keep"])}, time.time())


def remove(restic: Restic, snapshots: list[str], *options: str) -> None:
    """The newest first: a backup leaves the list before its parts go."""
    for end in range(len(snapshots), 0, -_AT_ONCE):
        restic.run("forget", "--quiet", *reversed(snapshots[max(end - _AT_ONCE, 0) : end]))
    if snapshots or options:
        restic.run("prune", "--quiet", *options)
