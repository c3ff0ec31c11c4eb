# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""MariaDB's clients, towards the cluster's writer."""

from __future__ import annotations

import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from typing import IO, cast

from .._galera.sql import DUMP_OPTIONS, literal
from .model import BackupError
from .restic import Restic


def _client(restic: Restic, program: str) -> list[str]:
    options = {**restic.settings.login, "default-character-set": "utf8mb4"}
    text = "".join(f"{name}={value}\n" for name, value in options.items())
    return [program, "--defaults-file=" + restic.private_file("client.cnf", f"[client]\n{text}")]


def _error(name: str, errors: bytes) -> BackupError:
    said = errors.decode(errors="replace").strip().rpartition("\n")[2][:300].rstrip(".")
    return BackupError(f"The database {name} cannot be read: {said}.", "Check the database, and run site.", "database")


def tables(restic: Restic, name: str) -> int | None:
    """Return how many tables and views a database has; None if it does not exist."""
    where = f"FROM information_schema.tables WHERE table_schema = {literal(name)}"
    statement = f"SELECT (SELECT COUNT(*) {where}) FROM information_schema.schemata WHERE schema_name = {literal(name)}"
    command = [*_client(restic, "mariadb"), "--connect-timeout=10", "--skip-column-names", f"--execute={statement}"]
    done = subprocess.run(command, capture_output=True, stdin=subprocess.DEVNULL, check=False)
    if done.returncode:
        raise _error(name, done.stderr)
    return int(done.stdout) if done.stdout.strip() else None


@contextmanager
def dump(restic: Restic, name: str) -> Iterator[IO[bytes]]:
    """Yield a dump of one moment. Whether it was whole is known when it has been read."""
    command = [*_client(restic, "mariadb-dump"), *DUMP_OPTIONS, "--", name]
    with tempfile.TemporaryFile(dir="/dev/shm") as errors:
        with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=errors) as process:
            try:
                yield cast("IO[bytes]", process.stdout)
            except BaseException:
                process.kill()
                raise
        if process.returncode:
            errors.seek(0)
            raise _error(name, errors.read())
