# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a copy has to do with the site that it was restored from. Each function may raise BackupError or OSError."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from .. import _copy
from .._application import secret
from .._application.model import Application
from .catalogue import Backup, Catalogue
from .model import BackupError, Settings
from .restic import Restic

WORDS = (
    "THIS IS A COPY: it runs no tasks or workers, sends no application's mail and no heartbeat, makes no backups, and "
    f"has secrets and certificates of its own. {_copy.REMEDY}"
)
# A site that backs up weekly is alive too.
_ALIVE_S = 8 * 86400


def makes_copy(settings: Settings, backup: Backup, said: str) -> bool:
    """``said`` is restore_as. A cluster that has got another address does not become a copy by its own backup."""
    if said:
        return said == "copy"
    return backup.tags.get("vip") != settings.vip and (backup.site != settings.read("site") or _copy.is_copy())


def refuse_unmarked(settings: Settings, backup: Backup, said: str) -> None:
    """A site can also be copied by deploying it empty, and restoring the database of an older one into it."""
    own = settings.read("site")
    if not _copy.is_copy() and said != "successor" and makes_copy(settings, backup, "") and backup.site < (own or "~"):
        raise BackupError(
            f"The backup {backup.title} is of a site at another address, and this cluster would run tasks and send "
            "mail by its data. Nothing was restored.",
            "First run lvs.ha_web.site -e restore_as=copy. If this is the real site, add -e restore_as=successor.",
        )


def mark(restic: Restic, backup: Backup, applications: Mapping[str, str]) -> dict[str, Any]:
    """Return what the hosts of a copy store: enough to find the secrets of its data again, and none of them."""
    found = {name: next(_secrets(restic, backup, restic.settings.applications[name]), "") for name in applications}
    return {"of": backup.site, "secrets": {name: secret.fingerprint_of(one) for name, one in found.items() if one}}


def lacking(applications: Mapping[str, Application]) -> dict[str, str]:
    """Return by application the fingerprint of the original's secret, where this server has not had that."""
    homes = {name: one.home for name, one in applications.items()}
    wanted = _stored().get("secrets", {})
    return {name: one for name, one in wanted.items() if name in homes and one not in _fingerprints(homes[name])}


def inherit(restic: Restic, found: Catalogue, applications: Mapping[str, Application]) -> list[str]:
    """Take the secrets that the restored data may be encrypted with, all or none. Return what the operator must know.

    The restored backup may be gone by now. Each later one has its secret too, if only among the former ones.
    """
    site, taken, words = _stored()["of"], {}, []
    for name, wanted in lacking(applications).items():
        home = applications[name].home
        backups = (one for one in reversed(found.backups) if one.site == site and name in one.releases)
        ranked = (pair for one in backups for pair in enumerate(_secrets(restic, one, home)))
        renewals, taken[name] = next((pair for pair in ranked if secret.fingerprint_of(pair[1]) == wanted), (0, ""))
        if not taken[name]:
            raise not_found(name, f"no backup of {site} in {restic.settings.shown} has it")
        words.append(f"{name} gets the original's secrets. The copy's own stay in {home}/{secret.FORMER}.")
        if renewals:
            words.append(f"WARNING: the original has renewed the secrets of {name} since. Run renew_secrets.")
    for name, value in taken.items():
        secret.renew(applications[name], value)
    return words


def not_found(name: str, why: str) -> BackupError:
    return BackupError(
        f"The data of {name} may be encrypted with the original's secret, and {why}. This is still a copy.",
        "Name the original's repository in ha_web_backup. To do without that secret, add -e restore_secrets=false.",
    )


def living(restic: Restic, found: Catalogue) -> Backup | None:
    """Return the last backup of an older site elsewhere that still backs up, and that this one seems restored from.

    Releases before 0.7.0 have marked no copy, and given it the original's secrets.
    """
    settings = restic.settings
    for backup in {one.site: one for one in found.backups}.values():
        elsewhere = backup.site < settings.read("site") and backup.tags.get("vip") != settings.vip
        related = (_is_related(restic, backup, name) for name in backup.releases if name in settings.applications)
        if elsewhere and time.time() - backup.time < _ALIVE_S and any(related):
            return backup
    return None


def _is_related(restic: Restic, backup: Backup, name: str) -> bool:
    """Without a secret only the release can tell."""
    home = restic.settings.applications[name]
    if theirs := {secret.fingerprint_of(one) for one in _secrets(restic, backup, home)}:
        return not theirs.isdisjoint(_fingerprints(home))
    return Path(home, "releases", backup.releases[name]).is_dir()


def _fingerprints(home: str) -> list[str]:
    return [secret.fingerprint(home), *secret.former_fingerprints(home)]


def _secrets(restic: Restic, backup: Backup, home: str) -> Iterator[str]:
    """Yield an application's secret in a backup, and then its former ones."""
    files = {one["name"] for one in restic.nodes(backup.id, home)}
    if "secret" in files:
        yield restic.run("dump", backup.id, f"{home}/secret").output.strip()
    if secret.FORMER in files:
        yield from (
            one["secret"] for one in json.loads(restic.run("dump", backup.id, f"{home}/{secret.FORMER}").output)
        )


def _stored() -> dict[str, Any]:
    with suppress(FileNotFoundError):
        return dict(json.loads(Path(_copy.MARK).read_bytes()))
    return {}
