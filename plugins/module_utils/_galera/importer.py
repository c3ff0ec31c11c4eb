# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Loads a dump into an empty database, as a user that can touch no other."""

from __future__ import annotations

import gzip
import os
import subprocess
import tempfile
import time
from collections import deque
from contextlib import suppress

from .._atomic_write import flush, make_folder
from . import dump, state
from .layout import IMPORT_USER, OVERWRITTEN
from .sql import CLIENT, DUMP_OPTIONS, DUMPER, GaleraError, account, identifier, literal, pattern, query


def _tables(database: str) -> list[list[str]]:
    return query(
        f"SELECT table_name, table_type FROM information_schema.tables WHERE table_schema = {literal(database)}"
    )


def check(path: str, database: str, first: str = "") -> dump.Summary:
    """Read the whole dump before anything is loaded. ``first`` is what will be done before that."""
    if first not in ("create", "drop") and not query(f"SHOW DATABASES LIKE '{pattern(database)}'"):
        raise GaleraError(f"The database {database} does not exist yet. Run site.yml first.")
    if first not in ("drop", "save") and (tables := _tables(database)):
        raise GaleraError(
            f"The database {database} is not empty: it has {len(tables)} tables, such as {tables[0][0]}."
            " Nothing was imported. Declare another database for the dump, or replace them: -e import_overwrite=true."
        )
    summary = dump.Summary()
    deque(dump.converted(dump.lines(path), summary), 0)
    return summary


def _prepare(database: str, first: str) -> None:
    """Create a database that is missing, or drop all in one. Its collation and its grants stay."""
    name, where = identifier(database), f"schema_name = {literal(database)}"
    found = query(f"SELECT default_collation_name FROM information_schema.schemata WHERE {where}")
    if not found:
        query(f"CREATE DATABASE {name}")
    elif first == "drop":
        query(f"DROP DATABASE {name}; CREATE DATABASE {name} COLLATE {identifier(found[0][0])}")


def run(path: str, database: str, first: str, summary: dump.Summary) -> list[str]:
    """Load a dump that ``check`` has read. Return the file in which the former tables were saved, if any."""
    if first == "save" and _tables(database):
        return [_overwrite(path, database, summary)]
    if first in ("create", "drop"):
        _prepare(database, first)
    _load(path, database, summary)
    return []


def _overwrite(path: str, database: str, summary: dump.Summary) -> str:
    saved = _save(database)
    try:
        _prepare(database, "drop")
        _load(path, database, summary)
    except GaleraError as error:
        try:
            _load(saved, database, check(saved, database, "save"))
        except GaleraError as another:
            raise GaleraError(f"{error}\nThe former tables are in {saved}, and are NOT back. {another}") from error
        raise GaleraError(f"{error}\nThe former tables are back, from {saved}.") from error
    return saved


def _save(database: str) -> str:
    saved = f"{OVERWRITTEN}/{database}-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}.sql.gz"
    try:
        make_folder(OVERWRITTEN, 0o700)
        with tempfile.NamedTemporaryFile(dir=OVERWRITTEN, prefix=".") as file:
            _dump(database, file.name)
            flush(file.name)
            os.link(file.name, saved)
        flush(OVERWRITTEN)
    except (OSError, GaleraError) as error:
        remedy = "Mend that, or drop its tables yourself."
        raise GaleraError(f"Nothing was imported: {database} cannot be saved in {saved}. {error}\n{remedy}") from error
    return saved


def _dump(database: str, path: str) -> None:
    command = [*DUMPER, *DUMP_OPTIONS, "--", database]
    with tempfile.TemporaryFile() as errors, gzip.open(path, "wb", compresslevel=1) as packed:
        with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=errors) as client:
            packed.writelines(client.stdout or ())
        errors.seek(0)
        if client.returncode:
            raise GaleraError(errors.read().decode(errors="replace").strip()[-500:])


def _load(path: str, database: str, summary: dump.Summary) -> None:
    """Its user stays, locked: views, triggers and routines of the dump run with its rights."""
    user = account(f"{IMPORT_USER}_{database}", "localhost")
    password = os.urandom(16).hex()
    query(
        f"CREATE OR REPLACE USER {user} IDENTIFIED BY '{password}';"
        f" GRANT ALL PRIVILEGES ON {identifier(pattern(database))}.* TO {user}"
    )
    try:
        _feed(path, database, password)
        if left := [one for one in state.tables()["unreplicated"] if one.startswith(f"{database}.")]:
            raise GaleraError(f"{', '.join(left)} has an engine that cannot be converted. Change it in the dump.")
    except GaleraError as error:
        _undo(database, summary)
        raise GaleraError(f"{error}\nWhat the import had made was removed.") from error
    finally:
        query(f"ALTER USER {user} ACCOUNT LOCK")


def _undo(database: str, summary: dump.Summary) -> None:
    """A table that an application has made meanwhile stays."""
    schema, ours = literal(database), f"definer = {literal(f'{IMPORT_USER}_{database}@localhost')}"
    made = [("TABLE", name) for name, kind in _tables(database) if kind != "VIEW" and name in summary.tables]
    made += [
        (row[0], row[1])
        for row in query(
            f"SELECT 'VIEW', table_name FROM information_schema.views WHERE table_schema = {schema} AND {ours};"
            f"SELECT 'EVENT', event_name FROM information_schema.events WHERE event_schema = {schema} AND {ours};"
            "SELECT routine_type, routine_name FROM information_schema.routines"
            f" WHERE routine_schema = {schema} AND {ours}"
        )
    ]
    drops = (f"DROP {kind} {identifier(database)}.{identifier(name)}" for kind, name in made)
    query(";".join(["SET foreign_key_checks = 0", *drops]))


def _feed(path: str, database: str, password: str) -> None:
    """In binary mode the client runs none of its own commands, such as system."""
    options = [f"--user={IMPORT_USER}_{database}", f"--database={database}", "--binary-mode", "--local-infile=0"]
    command = [*CLIENT, *options, "--max-allowed-packet=1G", "--skip-print-query-on-error"]
    reader, writer = os.pipe()
    with tempfile.TemporaryFile() as errors:
        environment = {**os.environ, "MYSQL_PWD": password}
        with subprocess.Popen(
            command, stdin=reader, stdout=subprocess.DEVNULL, stderr=errors, env=environment
        ) as client:
            os.close(reader)
            # The client ends at the first error, and says which.
            with suppress(BrokenPipeError), open(writer, "wb") as pipe:
                pipe.writelines(dump.converted(dump.lines(path), dump.Summary()))
        errors.seek(0)
        if client.returncode:
            raise GaleraError(f"MariaDB refuses the dump: {errors.read().decode(errors='replace').strip()[-500:]}")
