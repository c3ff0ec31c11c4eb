# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Removes old backups from an append-only repository. It runs on its server, and trusts nothing that the hosts wrote.

Root on a host can add snapshots of any date, which restic's rules would keep in place of the real ones. But the
server's disk tells when each has arrived.
"""

from __future__ import annotations

import os
import shutil
import tempfile
import time
from collections.abc import Iterator, Mapping
from contextlib import ExitStack
from dataclasses import replace

from . import repository
from .catalogue import OTHERS_KEPT_DAYS, Catalogue, Snapshot
from .model import BackupError, Settings, count
from .restic import opened

_DAY_S = 86400
_NOTHING = "Nothing was removed."


def prune(settings: Settings, site: str, check_mode: bool) -> tuple[bool, str]:
    """Return whether anything goes, and what. The repository is a folder, which may be relative to the home."""
    if not shutil.which("restic"):
        raise BackupError("The repository's server has no restic.", "Install it there.")
    folder = os.path.join(os.path.expanduser("~"), settings.repository)
    with ExitStack() as stack:
        state = stack.enter_context(tempfile.TemporaryDirectory(dir="/var/tmp", prefix="ha-web-backup-"))
        restic = stack.enter_context(opened(replace(settings, repository=folder, state=state)))
        restic.identity()
        found = repository.catalogue(restic)
        arrived = {one.id: os.stat(f"{folder}/snapshots/{one.id}").st_mtime for one in found.snapshots}
        if forged := list(_forged(found, arrived)):
            raise _refusal(forged, arrived)
        # Nor can many with today's date push out what came before them.
        recent = {one for one, at in arrived.items() if time.time() - at < OTHERS_KEPT_DAYS * _DAY_S}
        expired = (
            [x for x in repository.expired(restic, found, site, recent) if x not in recent] if settings.keep else []
        )
        if expired and not check_mode:
            # Of two copies of some data, restic keeps either without reading it.
            restic.run("check", "--quiet", "--read-data")
            repository.remove(restic, expired)
    removed = count(sum(one.id in expired for one in found.backups), "old backup")
    return bool(expired), f"{'It would remove' if check_mode else 'Removed'} {removed}. No snapshot has a false date."


def _forged(found: Catalogue, arrived: Mapping[str, float]) -> Iterator[Snapshot]:
    """A part may take days, but is there before its backup ends."""
    ended = {part.id: arrived[one.id] for one in found.backups for part in one.parts.values()}
    for one in found.snapshots:
        at = arrived[one.id]
        if at > ended[one.id] + 1 if one.id in ended else one.kind and abs(at - one.time) > _DAY_S:
            yield one


def _refusal(forged: list[Snapshot], arrived: Mapping[str, float]) -> BackupError:
    first = time.strftime("%Y-%m-%d %H:%M", time.gmtime(min(arrived[one.id] for one in forged)))
    text = f"{count(len(forged), 'snapshot')} did not arrive at the date given, the first at {first} UTC. {_NOTHING}"
    remedy = (
        "Unless a clock was wrong or the repository was copied without its files' times, root on a host has forged "
        f"them: see docs/break-in.md. To drop them, run on its server: restic forget {' '.join(x.id for x in forged)}"
    )
    return BackupError(text, remedy, "forged")
