# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the scheduler, an operator and the playbook start. Each returns its last line, or raises BackupError."""

from __future__ import annotations

import fcntl
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

from .._atomic_write import replace
from .._copy import is_copy
from . import damage, proof, repeat, repository, status
from .catalogue import COMPLETE, DAMAGE, PARTIAL, PROOF, Catalogue, tags
from .model import PLAYBOOK, PRUNE, REPAIR, BackupError, Settings, count, not_set_up
from .restic import Restic, opened
from .save import Saving

# A planned job outwaits the lock of a server that has lost power.
_PLANNED_PATIENCE_S = 40 * 60
TURN_POLL_S = 15
Say = Callable[[str], None]


def back_up(settings: Settings, say: Say, planned: str = "") -> str:
    """Old backups are removed only after a complete new one."""
    with suppress(OSError):
        replace(str(settings.path("attempt")), str(int(time.time())))
    with _job(settings, "backup", planned) as (restic, site):
        if _done_by_another(restic, site, COMPLETE, planned):
            settings.path("attempt").unlink(missing_ok=True)
            return "Another server has made this backup."
        _refuse_during_restore(settings)
        saving = Saving(restic, site, say)
        made = saving.save(planned=planned)
        found = look(restic)
        backup = found.choose(made)
        if failed := found.damage(site):
            text = f"The backup {backup.title} was made, but may be unreadable: it builds on the repository's data,"
            raise BackupError(f"{text} which the proof of {failed.date} UTC has found damaged.", REPAIR, "damaged")
        try:
            removed = repository.prune(restic, found, site)
        except BackupError as error:
            text = f"The backup {backup.title} was made, but old ones cannot be removed. {error.text}"
            raise BackupError(text, error.remedy, error.cause) from None
        look(restic)
        contents = backup.contents or "there is nothing in it"
        return " ".join([f"Made the backup {backup.title}: {contents}.", *saving.notes, removed]) + backup.warnings


def prove(settings: Settings, say: Say, planned: str = "") -> str:
    """The proof is noted in the repository, where all servers see it."""
    with _job(settings, "proof", planned) as (restic, site):
        if _done_by_another(restic, site, PROOF, planned):
            return "Another server has made this proof."
        return _prove(restic, site, say, planned)


def _prove(restic: Restic, site: str, say: Say, planned: str = "") -> str:
    found = look(restic)
    if not (backups := found.of(site, COMPLETE, PARTIAL)):
        return "There is no backup to prove yet."

    def note(kind: str) -> None:
        noted = tags({"kind": kind, "of": backups[-1].id[:8], "planned": planned})
        restic.run("backup", "--force", f"--host={site}", noted, str(restic.settings.path("site")))

    try:
        said = proof.prove(restic, found.choose(backups[-1].id), say)
    except BackupError as error:
        if error.cause == "damaged":
            with suppress(BackupError):
                note(DAMAGE)
        raise
    note(PROOF)
    look(restic)
    return said


def repair(settings: Settings, say: Say) -> str:
    """It ends with a proof, and counts as one."""
    with _job(settings, "proof", "") as (restic, site):
        _refuse_during_restore(settings)
        say("Reading all of the repository")
        damage.drop_packs(restic)
        Saving(restic, site, say, anew=True).save()
        say("Looking for what older backups lack")
        damage.refuse_losses(restic, look(restic))
        said = _prove(restic, site, say)
    status.ended(settings, "backup", None)
    return f"The repository is sound. {said}"


def _refuse_during_restore(settings: Settings) -> None:
    if settings.read("restoring"):
        remedy = f"Run {PLAYBOOK} to its end. To give the restore up, remove {settings.path('restoring')}."
        raise BackupError("A restore has begun and not ended, so nothing is backed up.", remedy)


def refresh(settings: Settings) -> str:
    """So that the monitor knows of the last backup also when the server that made it is off, and none stays missing."""
    with _recorded(settings, "repository"), opened(settings) as restic:
        restic.identity()
        found = look(restic)
        said = f"The repository has {count(len(found.of(site_of(settings), COMPLETE)), 'backup')} of this cluster."
        return said + " One is missing, and has been started." * repeat.start_if_due(restic, found)


def prune(settings: Settings) -> str:
    """It needs no room in the repository but for its lock and a new index."""
    if settings.append_only:
        raise BackupError("No host can remove anything from this repository.", f"Run {PRUNE}.")
    with opened(settings) as restic:
        restic.identity()
        said = repository.prune(restic, look(restic), site_of(settings), "--max-repack-size=0")
        look(restic)
        return said


def forget(settings: Settings, site: str) -> str:
    if site == site_of(settings):
        raise BackupError(f"{site} is this cluster.", "Its backups are removed by the rules of keep.")
    with opened(settings) as restic:
        restic.identity()
        snapshots = [one.id for one in repository.catalogue(restic).snapshots if one.site == site]
        if not snapshots:
            raise BackupError(f"The repository has no site {site}.", "See ha-web-backup list.")
        if settings.append_only:
            remedy = f"On its server, run: restic forget --prune {' '.join(one[:8] for one in snapshots)}"
            raise BackupError("No host can remove anything from this repository.", remedy)
        repository.remove(restic, snapshots)
        return f"Removed all backups of {site}."


def listing(settings: Settings) -> str:
    with opened(settings) as restic:
        restic.identity()
        return "\n".join(repository.catalogue(restic).listing(settings.read("site")))


def look(restic: Restic) -> Catalogue:
    found = repository.catalogue(restic)
    status.seen(restic.settings, found)
    return found


def site_of(settings: Settings) -> str:
    if (site := settings.read("site")) and not is_copy():
        return site
    raise not_set_up()


@contextmanager
def _recorded(settings: Settings, job: str) -> Iterator[None]:
    try:
        try:
            yield
        except OSError as error:
            raise BackupError(f"{error.filename or 'A file'}: {error.strerror}.", "Fix that, and try again.") from error
    except BackupError as error:
        status.ended(settings, job, error)
        raise
    status.ended(settings, job, None)


@contextmanager
def _job(settings: Settings, job: str, planned: str) -> Iterator[tuple[Restic, str]]:
    """One at a time on a server."""
    site = site_of(settings)
    with _recorded(settings, job), open(settings.path("site"), "rb") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        with opened(settings, *([_PLANNED_PATIENCE_S] if planned else [])) as restic:
            restic.identity()
            yield restic, site


def _done_by_another(restic: Restic, site: str, kind: str, planned: str) -> bool:
    """Without a database all servers are started. Each waits for its turn, and until nobody works in the repository."""
    if not planned or restic.settings.wait is None:
        return False
    began = int(time.time())
    time.sleep(restic.settings.wait)
    # Between two snapshots a server holds no lock.
    quiet = 0 if restic.settings.wait else 2
    # Servers that repeat a backup each have a planned time of their own.
    while not any(
        x.tags.get("planned") == planned or x.time > began for x in repository.catalogue(restic).of(site, kind)
    ):
        if quiet >= 2:
            return False
        time.sleep(TURN_POLL_S)
        quiet = 0 if restic.is_in_use() else quiet + 1
    return True
