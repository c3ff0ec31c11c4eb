# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Who has started which planned time: one row for each task, in the cluster's database or in a file of this server.

A claim changes the row only if it still is as it was read, so one server wins. Leases go by the database's clock.
"""

from __future__ import annotations

import sqlite3
import time
from collections.abc import Mapping
from contextlib import suppress
from typing import Any, NamedTuple

from . import settings

LEASE_S = 60
_PAUSE_S = 30
_TIMEOUT_S = 4
_ACCESS_DENIED = 1045
_TABLES = {
    "tasks": "name VARCHAR(191) PRIMARY KEY, planned BIGINT NOT NULL, host VARCHAR(255) NOT NULL,"
    " lease BIGINT NOT NULL, last_host VARCHAR(255), last_started BIGINT, last_seconds DOUBLE, last_problem TEXT,"
    " last_output TEXT",
    "servers": "host VARCHAR(255), subject VARCHAR(255), version VARCHAR(255) NOT NULL, serial BIGINT NOT NULL,"
    " paused_until BIGINT NOT NULL, PRIMARY KEY (host, subject)",
}


class StoreError(Exception):
    """It has not answered. What was sent may have happened all the same."""


class Result(NamedTuple):
    """A run that has ended; without a problem it has succeeded."""

    host: str
    started: int
    seconds: float
    problem: str
    output: str


class Row(NamedTuple):
    """The last planned time that was claimed, and the last run that has ended."""

    planned: int = 0
    host: str = ""
    running: bool = False
    # Its host has fallen silent during the run.
    lost: bool = False
    last: Result | None = None


class Version(NamedTuple):
    """What a server has of an application, or of the tasks. The highest serial is right."""

    name: str
    serial: int
    paused: bool = False


class Store:
    """Each method may raise StoreError. Without a login it is the file."""

    def __init__(self, host: str, login: Mapping[str, Any] | None) -> None:
        self._host, self._login = host, login
        self._connection: Any = None
        self._errors: tuple[type[Exception], ...] = (OSError, sqlite3.Error)

    def clock(self) -> int:
        """Return the time."""
        return int(self._execute("SELECT UNIX_TIMESTAMP()").fetchone()[0])

    def rows(self) -> dict[str, Row]:
        """Return them by task."""
        statement = (
            "SELECT name, planned, host, lease, UNIX_TIMESTAMP(),"
            " last_host, last_started, last_seconds, last_problem, last_output FROM tasks"
        )
        return {
            name: Row(planned, host, lease > now, 0 < lease <= now, Result(*last) if last[0] else None)
            for name, planned, host, lease, now, *last in self._execute(statement).fetchall()
        }

    def claim(self, task: str, row: Row, planned: int, overlap: bool) -> bool:
        """Tell whether this server may start a planned time."""
        if not row.planned:
            ignore = "IGNORE" if self._login else "OR IGNORE"
            self._execute(f"INSERT {ignore} INTO tasks (name, planned, host, lease) VALUES (?, 0, '', 0)", task)
        statement = (
            "UPDATE tasks SET planned = ?, host = ?, lease = UNIX_TIMESTAMP() + ? WHERE name = ? AND planned = ?"
        )
        free = "" if overlap else " AND lease <= UNIX_TIMESTAMP()"
        return bool(self._execute(statement + free, planned, self._host, LEASE_S, task, row.planned).rowcount)

    def renew(self, task: str, planned: int) -> bool:
        """Tell whether no later time has been claimed."""
        statement = "UPDATE tasks SET lease = UNIX_TIMESTAMP() + ? WHERE name = ? AND planned = ?"
        return bool(self._execute(statement, LEASE_S, task, planned).rowcount)

    def finish(self, task: str, planned: int, result: Result) -> None:
        """Record the end of a run."""
        self._execute(
            "UPDATE tasks SET last_host = ?, last_started = ?, last_seconds = ?, last_problem = ?, last_output = ?,"
            " lease = CASE WHEN planned = ? THEN 0 ELSE lease END WHERE name = ?",
            *(*result, planned, task),
        )

    def publish(self, subject: str, version: Version) -> None:
        """Tell the others what this server has. A pause must be told again and again."""
        statement = "REPLACE INTO servers VALUES (?, ?, ?, ?, ? * (UNIX_TIMESTAMP() + ?))"
        self._execute(statement, self._host, subject, version.name, version.serial, int(version.paused), _PAUSE_S)

    def versions(self) -> dict[str, dict[str, Version]]:
        """Return them by subject and host."""
        found: dict[str, dict[str, Version]] = {}
        statement = "SELECT subject, host, version, serial, paused_until > UNIX_TIMESTAMP() FROM servers"
        for subject, host, name, serial, paused in self._execute(statement).fetchall():
            found.setdefault(subject, {})[host] = Version(name, serial, bool(paused))
        return found

    def _execute(self, statement: str, *values: object) -> Any:
        try:
            if not self._connection:
                self._connect()
            cursor = self._connection.cursor()
            cursor.execute(statement.replace("?", "%s") if self._login else statement, values)
        except self._errors as error:
            with suppress(AttributeError, *self._errors):
                self._connection.close()
            self._connection = None
            if self._login and error.args[:1] == (_ACCESS_DENIED,):
                # A run may outlast a renewal of the password.
                self._login = settings.load().database or self._login
            raise StoreError(str(error.args[-1] if error.args else error)) from error
        return cursor

    def _connect(self) -> None:
        if self._login:
            # Only servers with a database have it.
            import pymysql  # noqa: PLC0415
            from pymysql.constants.CLIENT import FOUND_ROWS  # noqa: PLC0415

            self._errors = (OSError, pymysql.Error)
            waits = dict.fromkeys(("connect_timeout", "read_timeout", "write_timeout"), _TIMEOUT_S)
            options: dict[str, Any] = {**self._login, **waits, "charset": "utf8mb4", "client_flag": FOUND_ROWS}
            self._connection = pymysql.connect(**options, autocommit=True)
        else:
            self._connection = sqlite3.connect(settings.STATE / "tasks.sqlite", _TIMEOUT_S, isolation_level=None)
            self._connection.create_function("UNIX_TIMESTAMP", 0, lambda: int(time.time()))
        # In Galera even a table that exists would stop all writes for a moment.
        existing = [row[0] for row in self._execute("SHOW TABLES").fetchall()] if self._login else []
        for name in _TABLES.keys() - existing:
            self._execute(f"CREATE TABLE IF NOT EXISTS {name} ({_TABLES[name]})")
