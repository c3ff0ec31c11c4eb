# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The one way of a dump into a database, for imports, restores and proofs.

All of it is loaded into a staging database first. Only then is anything replaced, by moving the tables.
"""

from __future__ import annotations

import fcntl
import json
import os
import re
import shutil
import signal
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path

from . import definitions, dump, overwritten
from .contents import SETTINGS
from .definitions import Definers
from .layout import MEMBER, STAGING
from .loader import Loader, loader
from .schema import TABLES, Entry, Schema
from .sql import GaleraError, Server, account

# Above the reserve, below which a member leaves the cluster.
_SPARE = 128 << 20
_ROOM_CHECKED_EVERY = 8 << 20


@dataclass
class Import:
    """``existing`` is what becomes of the tables that the database has: ``refuse``, ``save``, or else they go.

    A ``backup`` is taken as it is, keeps its definers, and may create the database.
    """

    path: str
    target: Schema
    existing: str = "refuse"
    backup: bool = False
    summary: dump.Summary = field(init=False)
    # The file with the former tables.
    saved: str = field(init=False, default="")
    # Of a backup: warnings about altered rows, and by view, what another database lacks for it.
    altered: list[str] = field(init=False, default_factory=list)
    waiting: dict[str, str] = field(init=False, default_factory=dict)

    def check(self) -> None:
        """Read the whole dump. Nothing is loaded."""
        if not self.backup and not self.target.collation():
            raise GaleraError(f"The database {self.target.name} does not exist yet. Run site.yml first.")
        self._refuse_tables()
        self.summary = dump.survey(self.path, exact=self.backup)

    def run(self) -> None:
        """After ``check``."""
        with _staging(self.target) as (staging, loading):
            try:
                self._stage(staging, loading)
                self._refuse_tables()
                if self.existing == "save" and self.target.entries():
                    self.saved = overwritten.save(self.target)
            except GaleraError as error:
                said = str(error).replace(staging.name, self.target.name)
                raise GaleraError(f"{said}\nThe database {self.target.name} was not changed.") from None
            try:
                with _uninterrupted():
                    self._replace(staging, loading)
            except GaleraError as error:
                former = self.saved and f" What it had before is in {self.saved}."
                raise GaleraError(
                    f"The dump loads, but putting it in place has failed: {error}\nThe database {self.target.name}"
                    f" is INCOMPLETE. When the cluster is whole, run this again and overwrite it.{former}"
                ) from None

    def create_views(self) -> None:
        """Of a backup that is in place, those that were waiting for another database."""
        present = {one.name for one in self.target.entries("VIEW")}
        lacking = [one for one in self.summary.definitions if one.kind == "VIEW" and one.name not in present]
        with _staging(self.target) as (_unused, loading):
            self._define(loading, lacking)

    def _refuse_tables(self) -> None:
        if self.existing == "refuse" and (tables := self.target.entries(*TABLES, "VIEW")):
            raise GaleraError(
                f"The database {self.target.name} is not empty: it has {len(tables)} tables, such as {tables[-1].name}."
                " Nothing was imported. Declare another database for the dump, or replace them:"
                " -e import_overwrite=true."
            )

    def _stage(self, staging: Schema, loading: Loader) -> None:
        room = _Room(staging.server)
        room.check(self.summary.size // 2)
        try:
            warnings = loading.run(staging.name, room.watch(dump.script(self.path, self.summary, staging.name)))
            # Creating them reads no rows and writes none, whatever they select from.
            loading.grant("SET USER, SELECT, SHOW VIEW, EXECUTE")
            waiting = definitions.create(loading, staging.name, self.summary.definitions, None)
        except _NoRoomError:
            raise
        except GaleraError as error:
            raise GaleraError(f"MariaDB refuses the dump: {error}") from None
        # An ENUM that holds no value is dumped as '', which warns and is what it was.
        harmless = {f"Data truncated for column '{name}'" for name in (staging.enums() if warnings else ())}
        altered = [one for one in warnings if re.sub(r" at row \d+$", "", one) not in harmless]
        self.altered = [one.replace(staging.name, self.target.name) for one in altered]
        self.altered += self._differing(staging)
        if not self.backup:
            _refuse_losses(altered, waiting, staging.other_engines())
        staging.drop(staging.entries("TRIGGER", "EVENT"))

    def _differing(self, staging: Schema) -> list[str]:
        """Compare with what the server had when the backup was made."""
        known = self.summary.checksums
        with staging.server.session() as session:
            session.ask(SETTINGS)
            found = {one.table: one.checksum(session) for one in staging.contents() if one.table in known}
        differing = (table for table, checksum in known.items() if found.get(table) != checksum)
        return [f"{self.target.name}.{table} has another checksum than when it was backed up" for table in differing]

    def _replace(self, staging: Schema, loading: Loader) -> None:
        self.target.create()
        # Routines and events may be left in a database without tables.
        dumped = {Entry(one.kind, one.name.lower()) for one in self.summary.definitions}
        present = self.target.entries()
        self.target.drop(x for x in present if self.existing != "refuse" or (x.kind, x.name.lower()) in dumped)
        staging.move_tables(self.target)
        self._define(loading, self.summary.definitions)

    def _define(self, loading: Loader, wanted: list[dump.Definition]) -> None:
        if wanted:
            loading.grant("ALL PRIVILEGES", self.target.name)
            loading.grant("SET USER, SELECT, SHOW VIEW, EXECUTE")
            definers = Definers.read(self.target.server, self.target.name, self.summary.source if self.backup else None)
            self.waiting = definitions.create(loading, self.target.name, wanted, definers)


def _refuse_losses(altered: list[str], waiting: dict[str, str], other_engines: list[str]) -> None:
    if altered:
        raise GaleraError(
            f"MariaDB would not store the dump's rows as they are: {altered[0]}. Correct that value or its column."
            " If characters are the cause, dump again with --default-character-set=utf8mb4, and do not edit the file."
        )
    for view, reason in waiting.items():
        raise GaleraError(f"The view {view} needs another database: {reason}. Import that first, or remove the view.")
    if other_engines:
        raise GaleraError(f"{', '.join(other_engines)} has an engine that cannot be converted. Change it in the dump.")


@contextmanager
def _staging(target: Schema) -> Iterator[tuple[Schema, Loader]]:
    """One at a time on a server. Each removes what a killed one has left."""
    server, name = target.server, STAGING + os.urandom(4).hex()
    lock = os.open(os.path.dirname(server.query("SELECT @@socket")[0][0]), os.O_RDONLY)
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        os.close(lock)
        raise GaleraError("Another import or restore is running on this host. Wait for its end.") from None
    try:
        _remove_staging(server)
        staging = Schema(server, name)
        staging.create(target.collation())
        with loader(server, name) as loading:
            loading.grant("ALL PRIVILEGES", name)
            yield staging, loading
    finally:
        with suppress(GaleraError):
            _remove_staging(server)
        os.close(lock)


def _remove_staging(server: Server) -> None:
    ours = f"RLIKE '^{STAGING}[0-9a-f]{{8}}$'"
    for (user,) in server.query(f"SELECT user FROM mysql.global_priv WHERE user {ours} AND host = 'localhost'"):
        named = account(user, "localhost")
        server.query(f"KILL USER {named}; DROP USER {named}")
    for (name,) in server.query(f"SHOW DATABASES WHERE `Database` {ours}"):
        Schema(server, name).remove()


@contextmanager
def _uninterrupted() -> Iterator[None]:
    """A controller that goes away must not leave half of the tables."""
    before = signal.pthread_sigmask(signal.SIG_BLOCK, (signal.SIGHUP, signal.SIGINT, signal.SIGTERM))
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, before)


class _NoRoomError(GaleraError):
    pass


class _Room:
    """Of the server's disk."""

    def __init__(self, server: Server) -> None:
        [[self._folder]] = server.query("SELECT @@datadir")
        self._kept = _SPARE
        with suppress(FileNotFoundError):
            self._kept += json.loads(Path(MEMBER).read_bytes())["reserve_mib"] << 20

    def check(self, needed: int = 0) -> None:
        if (free := shutil.disk_usage(self._folder).free) < needed + self._kept:
            raise _NoRoomError(
                f"{self._folder} has no room for the dump beside the present tables: {free >> 20:,} MiB are free, and"
                f" {self._kept >> 20:,} must stay so. Free space on all members."
            )

    def watch(self, script: Iterable[bytes]) -> Iterator[bytes]:
        sent = 0
        for piece in script:
            sent += len(piece)
            if sent > _ROOM_CHECKED_EVERY:
                self.check(sent)
                sent = 0
            yield piece
