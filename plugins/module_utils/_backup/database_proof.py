# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Restores a backup's dumps as a restore does, into a server with the members' settings, and compares their rows."""

from __future__ import annotations

from collections.abc import Callable

from .._galera.importer import Import
from .._galera.schema import TABLES, Schema
from .._galera.sql import GaleraError, account
from . import database, scratch, scratch_server
from .catalogue import Backup
from .restic import Restic

# The dump, and its tables with their indexes.
_ROOM_FACTOR = 3
_COUNTS_S = 86400


def prove(restic: Restic, backup: Backup, say: Callable[[str], None]) -> tuple[int, str]:
    """Return the number of rows, and words on what could not be proved. Raise GaleraError if a restore would fail."""
    names = backup.named("database")
    dumps = {name: backup.parts[f"database/{name}"] for name in names if backup.size(f"database/{name}")}
    if not dumps:
        return 0, ""
    largest = max(restic.nodes(one.id, one.path)[0]["size"] for one in dumps.values())
    scratch.need_room(restic.settings.state, _ROOM_FACTOR * largest, "A proof")
    like = scratch_server.settings_of(database.writer(restic))
    unproved = [] if like else ["The cluster's database did not answer, so the proof had the default settings."]
    restored = []
    with scratch_server.started(restic.settings, like) as server:
        for name, snapshot in dumps.items():
            say(f"Restoring the database {name}")
            with scratch.folder(restic.settings) as folder:
                restored.append(
                    Import(restic.fetch(snapshot.id, snapshot.path, folder), Schema(server, name), backup=True)
                )
                _restore(restored[-1])
        # Only now are all tables there.
        for one in (one for one in restored if one.waiting):
            one.create_views()
            unproved += [f"Not proved: the view {one.target.name}.{view}: {why}." for view, why in one.waiting.items()]
    return sum(sum(one.summary.rows.values()) for one in restored), "".join(f" {one}" for one in unproved)


def _restore(work: Import) -> None:
    """Its tables stay, for views of other databases. Their rows make room."""
    schema = work.target
    try:
        work.check()
        definers = {one.definer for one in work.summary.definitions if one.definer and one.definer[1]}
        for one in (account(*one) for one in definers):
            schema.server.query(f"CREATE USER IF NOT EXISTS {one} ACCOUNT LOCK; GRANT ALL ON *.* TO {one}")
        work.run()
    except GaleraError as error:
        raise GaleraError(f"the dump of {schema.name} fails: {str(error).splitlines()[0]}") from None
    if work.altered:
        raise GaleraError(f"rows of {schema.name} come back altered: {work.altered[0]}")
    # A dump of release 0.6.0 or before has no checksums.
    versioned = schema.versioned()
    tables = [one.name for one in schema.entries(*TABLES) if one.kind == "TABLE"]
    counts = (f"SELECT COUNT(*) FROM {schema.qualified(x)}{' FOR SYSTEM_TIME ALL' * (x in versioned)};" for x in tables)
    for table, (found,) in zip(tables, schema.server.query("".join(counts), _COUNTS_S)):
        if int(found) != (dumped := work.summary.rows.get(table, 0)):
            raise GaleraError(f"{schema.name}.{table} has {found} of its {dumped} rows")
    emptied = (f"TRUNCATE {schema.qualified(one)};" for one in tables if one not in versioned)
    schema.server.query(f"SET foreign_key_checks = 0; {''.join(emptied)}", _COUNTS_S)
