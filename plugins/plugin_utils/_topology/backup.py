# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether the cluster is backed up, and what of it. The topology holds none of the repository's secrets."""

from __future__ import annotations

from collections.abc import Iterable

from ...module_utils._application.model import is_below
from ...module_utils._galera.layout import BACKUP_USER, NOT_BACKED_UP
from .._backup.declaration import VARIABLE, Declared, read
from .._fields import Problems, quote_name
from .._suggestions import meant
from .database.declared import DeclaredUser
from .declared.declaration import Declaration
from .declared.fields import names
from .declared.inventory import Reader
from .model import Topology

# What a dump needs, besides the table of routines. A view that calls a function cannot be shown without EXECUTE.
BACKUP_PRIVILEGES = ["SELECT", "SHOW VIEW", "TRIGGER", "EVENT", "EXECUTE"]


def read_tasks(reader: Reader, declared: Declaration) -> None:
    """Before the database, which has a user for scheduled tasks."""
    declared.backup = read(reader.found, reader.shared(VARIABLE))
    if declared.backup and not declared.web:
        reader.found.add(VARIABLE, "web servers make the backups, and there is none.", "Put a host into the group web.")
    tasks = [*declared.backup.tasks.values()] if declared.backup else []
    for name in {one["name"] for one in tasks} & {one["name"] for one in declared.tasks if "application" not in one}:
        reader.found.add(f'ha_web_tasks "{name}"', f"{VARIABLE} has a task of that name.", "Rename it.")
    declared.tasks += tasks


def read_contents(reader: Reader, declared: Declaration) -> None:
    """After storage and database."""
    if not (backup := declared.backup):
        return
    databases = _databases(declared)
    _check_names(reader.found, "databases", backup.databases, databases)
    _check_names(reader.found, "shares", backup.shares, [one.name for one in declared.shares])
    for share in declared.shares:
        if backup.shares and share.name in backup.shares and is_below(backup.folder, share.mount):
            reader.found.add(VARIABLE, f"the share {share.name} holds the repository.", "Take it out of shares.")
        elif share.name in _shares(declared, backup) and (without := set(declared.web) - set(share.clients)):
            reader.found.add(
                VARIABLE,
                f"any web server may make the backup, and the share {share.name} is not on {names(sorted(without))}.",
                "Add them to its clients, or list the other shares in shares: [...].",
            )
    if declared.database.wanted and databases:
        declared.database.users.append(
            DeclaredUser(VARIABLE, BACKUP_USER, databases, BACKUP_PRIVILEGES, declared.web, [])
        )


def derive(topology: Topology, declared: Declaration) -> None:
    if not (backup := declared.backup):
        return
    made = topology.backup
    made.declared = True
    made.databases = [one for one in _databases(declared) if backup.databases is None or one in backup.databases]
    made.shares = _shares(declared, backup)
    made.on_share = any(is_below(backup.folder, one.mount) for one in declared.shares)
    topology.summary.append(f"backups: to {backup.settings.shown}, at {backup.tasks['backup']['schedule']}")
    if any(is_below(backup.folder, one.mount) and not one.external for one in declared.shares):
        topology.warnings.append(f"{VARIABLE}: the repository is on the cluster's own storage, and is lost with it.")


def _databases(declared: Declaration) -> list[str]:
    return [one.name for one in declared.database.schemas.values() if one.name not in NOT_BACKED_UP]


def _shares(declared: Declaration, backup: Declared) -> list[str]:
    others = (one.name for one in declared.shares if not is_below(backup.folder, one.mount))
    return [name for name in others if backup.shares is None or name in backup.shares]


def _check_names(problems: Problems, key: str, listed: Iterable[str] | None, known: list[str]) -> None:
    for name in (one for one in listed or () if one not in known):
        near = meant(name, known)
        remedy = f"Did you mean {near}?" if near else f"Declared are: {', '.join(known) or 'none'}."
        problems.add(VARIABLE, f"{key} has {quote_name(name)}, which is not declared.", remedy)
