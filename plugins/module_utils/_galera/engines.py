# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Makes a table InnoDB, with its rows on all members, while it is in use.

ALTER TABLE would leave each member with the rows that it has. So they are copied into a new table, which replicates
and then takes the former one's name. Until that one statement nothing is changed.
"""

from __future__ import annotations

import fcntl
import os
import re
import time
import zlib
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from typing import Any

from .contents import SETTINGS, Contents
from .dump.code import Code
from .dump.notes import Notes
from .dump.tables import Table
from .layout import ONLY_INNODB, SYSTEM_DATABASES
from .schema import Schema
from .sql import GaleraError, Server, Session, identifier, literal

# A member keeps the rows of these to itself.
_LOCAL = ("MyISAM", "Aria", "MEMORY", "CSV", "ARCHIVE", "MRG_MyISAM")
# In the names of the two tables that a conversion has for a moment.
_BESIDE = "~ha_web_"
_COUNTER = re.compile(r" AUTO_INCREMENT=\d+")
# A transaction of any size is sent in pieces.
_COPYING = f"{SETTINGS}, check_constraint_checks = 0, lock_wait_timeout = 60, wsrep_trx_fragment_size = {8 << 20}"


@dataclass(frozen=True)
class Unreplicated:
    schema: Schema
    name: str

    def __str__(self) -> str:
        return f"{self.schema.name}.{self.name}"

    def describe(self) -> dict[str, Any]:
        """Return what this member has of it."""
        engine, obstacle = self._engine(), self._obstacle()
        found = {"database": self.schema.name, "table": self.name, "engine": engine, "obstacle": obstacle}
        if obstacle:
            return {**found, "rows": 0, "checksum": ""}
        with self.schema.server.session() as session:
            session.ask(SETTINGS)
            rows, total = self._contents().checksum(session)
        return {**found, "rows": rows, "checksum": f"{total:x}"}

    def copy(self) -> None:
        """On a member that has the rows, and is not the writer. That one must then ``adopt`` them."""
        with self._alone(), self._copied():
            pass

    def adopt(self) -> None:
        with self._alone(), self._locked() as session:
            if self._contents().checksum(session).rows:
                raise GaleraError(f"{self} has got rows on the writer, while another member has others")
            self._swap(session)

    def convert(self) -> None:
        """On the writer, with its rows. Other members lose theirs."""
        with self._alone():
            if self._engine() in _LOCAL:
                with self._copied() as session:
                    self._swap(session)

    def convert_new(self) -> None:
        """Of one that no member has changed rows of. Its maker may still be altering it, so it stays if it is empty."""
        own = self.schema.qualified(self.name)
        if _BESIDE in self.name:
            return
        if self._engine() != "MRG_MyISAM" and not self.schema.server.query(f"SELECT 1 FROM {own} LIMIT 1"):
            # Some keys need the other way.
            with suppress(GaleraError):
                self.schema.change([self._made_known(), f"ALTER TABLE {own} ENGINE=InnoDB"])
        self.convert()

    def _engine(self) -> str:
        return "".join(row[0] for row in self.schema.server.query(f"SELECT engine FROM {self._listed('tables')}"))

    def _listed(self, view: str, prefix: str = "table") -> str:
        name = "table_name" if prefix == "table" else f"{prefix}_table"
        where = f"{prefix}_schema = {literal(self.schema.name)} AND {name} = {literal(self.name)}"
        return f"information_schema.{view} WHERE {where} AND BINARY {name} = BINARY {literal(self.name)}"

    def _obstacle(self) -> str:
        if self._engine() == "MRG_MyISAM":
            return "merges other tables, which InnoDB cannot. Replace it with a view"
        if self.schema.server.query(f"SELECT 1 FROM {self._listed('triggers', 'event_object')}"):
            return "has triggers. Drop them, and create them again afterwards"
        return "has system versioning. Drop that" if self.name in self.schema.versioned() else ""

    def _contents(self) -> Contents:
        for one in self.schema.contents():
            if one.table == self.name:
                return one
        raise GaleraError(f"{self} was dropped meanwhile")

    def _beside(self, word: str) -> str:
        """It sorts after the table's own name. RENAME takes its locks in that order, and so is first in the queue."""
        return f"{self.name[:40]}{_BESIDE}{word}_{zlib.crc32(self.name.encode()):08x}"

    def _definition(self) -> str:
        """Return it as InnoDB takes it, without the name."""
        shown = self.schema.server.query(f"{SETTINGS}; SHOW CREATE TABLE {self.schema.qualified(self.name)}")[0][1]
        body = Code.of(shown.removeprefix(f"CREATE TABLE {identifier(self.name)}").encode())
        return Table(b"", Notes(), exact=True).create(0, body).decode()

    def _made_known(self) -> str:
        """Other members do not even have a table that was made by CREATE ... SELECT."""
        return f"CREATE TABLE IF NOT EXISTS {self.schema.qualified(self.name)} {self._definition()}"

    @contextmanager
    def _alone(self) -> Iterator[None]:
        """A run and the watcher may meet."""
        lock = os.open(self.schema.server.query("SELECT @@datadir")[0][0], os.O_RDONLY)
        try:
            fcntl.flock(lock, fcntl.LOCK_EX)
            yield
        finally:
            os.close(lock)

    @contextmanager
    def _locked(self) -> Iterator[Session]:
        """Clients wait meanwhile, unless the server refuses their changes anyway."""
        with self.schema.server.session() as session:
            session.ask(_COPYING)
            if not is_guarded(self.schema.server):
                both = (f"{self.schema.qualified(one)} WRITE" for one in (self.name, self._beside("new")))
                session.ask(f"LOCK TABLES {', '.join(both)}")
            yield session

    @contextmanager
    def _copied(self) -> Iterator[Session]:
        if obstacle := self._obstacle():
            raise GaleraError(f"{self} {obstacle}")
        own, new = self.schema.qualified(self.name), self.schema.qualified(self._beside("new"))
        definition, contents = self._definition(), self._contents()
        try:
            self.schema.change([f"CREATE OR REPLACE TABLE {new} {definition}", self._made_known()])
            with self._locked() as session:
                session.ask(f"INSERT INTO {new} ({contents.names}) SELECT {contents.names} FROM {own}")
                if contents.checksum(session) != replace(contents, table=self._beside("new")).checksum(session):
                    raise GaleraError(f"InnoDB would not store the rows of {self} as they are")
                if _COUNTER.sub("", definition) != _COUNTER.sub("", self._definition()):
                    raise GaleraError(f"{self} was altered meanwhile")
                yield session
        except GaleraError:
            self.schema.change([f"DROP TABLE IF EXISTS {new}"])
            raise

    def _swap(self, locking: Session) -> None:
        """RENAME cannot run under the lock. It queues for it, and passes the clients that wait."""
        own, new, old = map(self.schema.qualified, (self.name, self._beside("new"), self._beside("old")))
        with ThreadPoolExecutor(1) as beside:
            renamed = beside.submit(self.schema.change, [f"RENAME TABLE {own} TO {old}, {new} TO {own}"])
            try:
                while not renamed.done() and not self._is_awaited():
                    time.sleep(0.01)
            finally:
                # Galera may have ended it.
                with suppress(GaleraError):
                    locking.ask("UNLOCK TABLES")
        renamed.result()
        self.schema.change([f"DROP TABLE {old}"])

    def _is_awaited(self) -> bool:
        """PREPARE passes a lock on the table, but no DDL that waits for it."""
        reading = literal(f"SELECT 1 FROM {self.schema.qualified(self.name)}")
        try:
            self.schema.server.query(f"SET lock_wait_timeout = 0; PREPARE trial FROM {reading}")
        except GaleraError:
            return True
        return False


def is_guarded(server: Server) -> bool:
    """Tell whether it refuses to change rows that would not replicate."""
    return ONLY_INNODB in server.query("SELECT @@wsrep_mode")[0][0]


def unreplicated(server: Server) -> list[Unreplicated]:
    """Return the tables whose rows this member keeps to itself."""
    where = f"engine IN {_LOCAL} AND table_schema NOT IN {SYSTEM_DATABASES} AND table_type <> 'TEMPORARY'"
    found = server.query(f"SELECT table_schema, table_name FROM information_schema.tables WHERE {where} ORDER BY 1, 2")
    return [Unreplicated(Schema(server, database), name) for database, name in found]
