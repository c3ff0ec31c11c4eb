# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Writes a dump: the rows of one moment with their checksums, between the definitions that mariadb-dump prints.

That program would round each FLOAT, and shares its moment with no other session.
"""

from __future__ import annotations

import json
import subprocess
from collections.abc import Generator, Iterable, Iterator

from .contents import SETTINGS, Checksum, Contents
from .layout import CHECKSUM_MARK
from .schema import Schema
from .sql import GaleraError, Session

_END = b"-- Dump completed\n"
_SNAPSHOT = (
    f"{SETTINGS}, net_write_timeout = 86400, wait_timeout = 86400;"
    " SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ; START TRANSACTION WITH CONSISTENT SNAPSHOT;"
    " SAVEPOINT unlocked"
)
_FOR_ROWS = {
    "character_set_client": "'utf8mb4'",
    "character_set_connection": "'utf8mb4'",
    "time_zone": "'+00:00'",
    "sql_mode": "'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'",
    "foreign_key_checks": "0",
    "check_constraint_checks": "0",
}


def dump(schema: Schema, without: Iterable[str] = ()) -> Generator[bytes, None, None]:
    """Yield it in pieces. Whether it is whole is known at its end."""
    ignored = [f"--ignore-table={schema.name}.{one}" for one in without]
    with schema.server.session() as session:
        session.ask(_SNAPSHOT)
        tables = schema.contents()
        yield _definitions(schema, *ignored, "--routines", "--events", "--skip-triggers").removesuffix(_END)
        triggers = _definitions(schema, *ignored, "--no-create-info", "--skip-comments")
        if {one.table: one for one in schema.contents()} != {one.table: one for one in tables}:
            raise GaleraError("a table was created, altered or dropped meanwhile")
        yield f"SET {', '.join(f'{name} = {value}' for name, value in _FOR_ROWS.items())};\n".encode()
        for table in tables:
            yield from _rows(table, session)
            # DDL on that table would wait for the dump's end, and with it all writes of the cluster.
            session.ask("ROLLBACK TO SAVEPOINT unlocked")
    yield triggers + _END


def _rows(table: Contents, session: Session) -> Iterator[bytes]:
    checksum = Checksum()
    yield b"SET system_versioning_insert_history = 1;\n" * table.history
    for statement, checksum in table.inserts(session):  # noqa: B007
        yield statement
    yield b"SET system_versioning_insert_history = 0;\n" * table.history
    yield b"%s%s\n" % (CHECKSUM_MARK, json.dumps([table.table, *checksum]).encode())


def _definitions(schema: Schema, *options: str) -> bytes:
    command = [*schema.server.command("mariadb-dump"), "--no-data", "--skip-lock-tables", "--no-tablespaces"]
    command += ["--skip-dump-date", *options, "--", schema.name]
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, check=False)
    if done.returncode:
        raise GaleraError(done.stderr.decode(errors="replace").strip()[-500:])
    return done.stdout
