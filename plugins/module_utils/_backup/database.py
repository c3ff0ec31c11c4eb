# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The cluster's databases, as the user of backups sees them on the writer."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from typing import IO

from .._galera import export
from .._galera.schema import TABLES, Schema
from .._galera.sql import GaleraError, Server
from . import scratch
from .model import BackupError
from .restic import Restic


def writer(restic: Restic) -> Server:
    text = "".join(f"{name}={value}\n" for name, value in restic.settings.login.items())
    return Server(("--defaults-file=" + restic.private_file("client.cnf", f"[client]\n{text}"),))


@contextmanager
def _read(restic: Restic, name: str) -> Iterator[Schema]:
    try:
        yield Schema(writer(restic), name)
    except GaleraError as error:
        said = str(error).removeprefix("MariaDB says: ").strip().rpartition("\n")[2][:300].rstrip(".")
        text = f"The database {name} cannot be read: {said}."
        raise BackupError(text, "Check the database, and run site.", "database") from None


def tables(restic: Restic, name: str) -> int | None:
    """Return how many tables and views a database has; None if it does not exist."""
    with _read(restic, name) as schema:
        return len(schema.entries(*TABLES, "VIEW")) if schema.collation() else None


def gaps(restic: Restic, name: str) -> dict[str, list[str]]:
    """Return what a dump will lack, by the keys of ``catalogue.GAPS``."""
    with _read(restic, name) as schema:
        return {"engine": schema.other_engines(), "view": schema.broken_views()}


@contextmanager
def dump(restic: Restic, name: str, without: Sequence[str] = ()) -> Iterator[IO[bytes]]:
    """Yield a whole dump of one moment, from this server's disk.

    While a dump waits for its reader, DDL on its table waits too, and with that all writes of the cluster.
    """
    folder = str(restic.settings.path("tmp"))
    with tempfile.TemporaryFile(dir=folder) as spool:
        with _read(restic, name) as schema, closing(export.dump(schema, without)) as pieces:
            for piece in pieces:
                if scratch.room(folder) < len(piece):
                    text = (
                        f"{folder} has no room for the dump of {name}, which has more than {spool.tell() >> 20:,} MiB."
                    )
                    raise BackupError(text, "Free space on the web servers, or mount a disk there.", "disk")
                spool.write(piece)
        spool.seek(0)
        yield spool
