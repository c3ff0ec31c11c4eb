# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Proves that a backup can be restored: its dumps go into a server of their own, and all its files are read."""

from __future__ import annotations

from collections.abc import Callable

from .._galera.sql import GaleraError
from . import database_proof, staging
from .catalogue import PARTIAL, Backup, words
from .model import BackupError, count
from .restic import Restic


def prove(restic: Restic, backup: Backup, say: Callable[[str], None]) -> str:
    """Return what was seen."""
    say("Checking the repository")
    restic.run("check", "--quiet")
    try:
        rows, unproved = database_proof.prove(restic, backup, say)
    except GaleraError as error:
        raise _wrong(backup, str(error).rstrip(".")) from None
    files = 0
    for part in (one for one in backup.parts if one.startswith("share/") and backup.size(one)):
        say(f"Restoring the {words(part)}")
        found = staging.read(restic, backup.parts[part].id, backup.parts[part].path)
        if found < backup.size(part):
            raise _wrong(backup, f"the {words(part)} has {found} of its {backup.size(part)} files")
        files += found
    if backup.lost:
        raise _wrong(backup, f"the snapshot of the {words(backup.lost[0])} is gone")
    staging.read(restic, backup.id, "/")
    seen = (count(rows, "row"), count(files, "file"), count(len(backup.releases), "release"))
    which = "partial backup" if backup.kind == PARTIAL else "backup"
    return f"The {which} {backup.title} can be restored: {', '.join(seen)}.{unproved}{backup.warnings}"


def _wrong(backup: Backup, what: str) -> BackupError:
    return BackupError(f"The backup {backup.title} cannot be restored: {what}.", "Back up again, and prove that one.")
