# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Lists, drops and moves what a database has. All writes wait for DDL, so each statement does little."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass
from typing import NamedTuple

from .contents import Column, Contents
from .layout import WITHOUT_ROWS
from .sql import GaleraError, Server, identifier, literal

TABLES = ("TABLE", "SEQUENCE")
_IN_ORDER = " ORDER BY ordinal_position"
_RENAMED_AT_ONCE = 10
_LONG_S = 86400
# Its table, column, function or definer is gone, or may not be read.
_BROKEN_VIEW = re.compile(r"ERROR (1142|1143|1345|1356|1370|1449) ")


class Entry(NamedTuple):
    """``kind`` as DROP spells it."""

    kind: str
    name: str


@dataclass(frozen=True)
class Schema:
    server: Server
    name: str

    def collation(self) -> str:
        """Empty if the database does not exist."""
        found = self._ask("default_collation_name", "schemata", "schema_name")
        return found[0][0] if found else ""

    def create(self, collation: str = "") -> None:
        collate = collation and f"COLLATE {identifier(collation)}"
        self.server.query(f"CREATE DATABASE IF NOT EXISTS {identifier(self.name)} {collate}")

    def entries(self, *kinds: str) -> list[Entry]:
        """Return all, or those of some kinds, in an order in which they can be dropped."""
        kind = "IF(table_type IN ('VIEW', 'SEQUENCE'), table_type, 'TABLE')"
        asked = (
            self._select("'EVENT', event_name", "events", "event_schema"),
            self._select("'TRIGGER', trigger_name", "triggers", "trigger_schema"),
            self._select("routine_type, routine_name", "routines", "routine_schema") + " ORDER BY 1 DESC, 2",
            self._select(f"{kind}, table_name", "tables", "table_schema") + " ORDER BY 1 DESC, 2 DESC",
        )
        return [Entry(*row) for row in self.server.query(";".join(asked)) if not kinds or row[0] in kinds]

    def other_engines(self) -> list[str]:
        """Return the tables that Galera does not replicate."""
        found = self._ask("table_name, engine", "tables", "table_schema")
        return sorted(name for name, engine in found if engine not in ("InnoDB", "NULL"))

    def versioned(self) -> set[str]:
        """Return the tables that keep their history."""
        found = self._ask("table_name, table_type", "tables", "table_schema")
        return {name for name, kind in found if kind == "SYSTEM VERSIONED"}

    def broken_views(self) -> list[str]:
        """Return those that would stop a dump."""
        views = [one.name for one in self.entries("VIEW")]
        return [one for one in views if self._any_is_broken([one])] if self._any_is_broken(views) else []

    def _any_is_broken(self, views: Iterable[str]) -> bool:
        try:
            self.server.query(
                "".join(f"SHOW FIELDS FROM {x}; SHOW CREATE VIEW {x};" for x in map(self.qualified, views))
            )
        except GaleraError as error:
            if not _BROKEN_VIEW.search(str(error)):
                raise
            return True
        return False

    def enums(self) -> set[str]:
        """Return the names of such columns."""
        return {name for name, kind in self._ask("column_name, data_type", "columns", "table_schema") if kind == "enum"}

    def contents(self) -> list[Contents]:
        """Return the tables that have rows of their own. Small ones come first: those are truncated during a dump."""
        columns: dict[str, list[Column]] = {}
        asked = "table_name, column_name, data_type, character_set_name, generation_expression"
        for table, *column in self.server.query(self._select(asked, "columns", "table_schema") + _IN_ORDER):
            columns.setdefault(table, []).append(Column(*column))
        tables = self._select("table_name, table_type, engine", "tables", "table_schema") + " ORDER BY data_length, 1"
        return [
            Contents.of(self.name, name, columns.get(name, []), kind == "SYSTEM VERSIONED")
            for name, kind, engine in self.server.query(tables)
            if kind not in ("VIEW", "SEQUENCE") and engine.upper() not in WITHOUT_ROWS
        ]

    def drop(self, entries: Iterable[Entry]) -> None:
        self.change(f"DROP {kind} IF EXISTS {self.qualified(name)}" for kind, name in entries)

    def remove(self) -> None:
        self.drop(self.entries(*TABLES))
        self.change([f"DROP DATABASE IF EXISTS {identifier(self.name)}"])

    def move_tables(self, target: Schema) -> None:
        """They must have no triggers. A default names its sequence with the database, and does not follow it."""
        here, there = f"{identifier(self.name)}.", f"{identifier(target.name)}."
        defaults = [
            f"ALTER TABLE {target.qualified(table)} ALTER {identifier(column)} SET DEFAULT ({one.replace(here, there)})"
            for table, column, one in self._ask("table_name, column_name, column_default", "columns", "table_schema")
            if here in one
        ]
        moves = [f"{self.qualified(one.name)} TO {target.qualified(one.name)}" for one in self.entries(*TABLES)]
        batches = (moves[at : at + _RENAMED_AT_ONCE] for at in range(0, len(moves), _RENAMED_AT_ONCE))
        self.change([*(f"RENAME TABLE {', '.join(one)}" for one in batches), *defaults])

    def qualified(self, name: str) -> str:
        return f"{identifier(self.name)}.{identifier(name)}"

    def change(self, statements: Iterable[str]) -> None:
        settings = "SET foreign_key_checks = 0, sql_mode = '', system_versioning_alter_history = KEEP"
        self.server.query(";\n".join([settings, *statements]), _LONG_S)

    def _ask(self, columns: str, table: str, key: str) -> list[list[str]]:
        return self.server.query(self._select(columns, table, key))

    def _select(self, columns: str, table: str, key: str) -> str:
        """Only the first condition keeps the server from opening all databases, and only the second minds the case."""
        where = f"{key} = {literal(self.name)} AND BINARY {key} = BINARY {literal(self.name)}"
        return f"SELECT {columns} FROM information_schema.{table} WHERE {where}"
