# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Proves that a backup can be restored: its dumps go into a server of their own, and all its files are read."""

from __future__ import annotations

import os
import shutil
import subprocess
import tempfile
import time
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path

from .._galera import dump
from .._galera.sql import GaleraError, identifier
from .catalogue import Backup, words
from .files import members
from .model import BackupError, Settings, count
from .restic import Restic

# Tables with their indexes take more than their dump, and the server's own work must not run out of room.
_ROOM_FACTOR, _ROOM_SPARE = 3, 512 << 20
_STARTS_S = 300
_SERVER = (
    *("--skip-networking", "--max-allowed-packet=1G", "--innodb-strict-mode=0"),
    *("--innodb-flush-log-at-trx-commit=0", "--innodb-doublewrite=0"),
)


def prove(restic: Restic, backup: Backup, say: Callable[[str], None]) -> str:
    """Return what was seen."""
    say("Checking the repository")
    restic.run("check", "--quiet")
    rows = files = 0
    for part in (one for one in backup.parts if backup.size(one)):
        say(f"Restoring the {words(part)}")
        if part.startswith("database/"):
            rows += restic.patiently(partial(_database, restic, backup, part))
        else:
            found = restic.patiently(partial(_files, restic, backup.parts[part].id, backup.parts[part].path))
            if found < backup.size(part):
                raise _wrong(backup, f"the {words(part)} has {found} of its {backup.size(part)} files")
            files += found
    if lost := [key for key in backup.tags if key.startswith(("database/", "share/")) and key not in backup.parts]:
        raise _wrong(backup, f"the snapshot of the {words(lost[0])} is gone")
    restic.patiently(partial(_files, restic, backup.id, "/"))
    seen = (count(rows, "row"), count(files, "file"), count(len(backup.releases), "release"))
    return f"The backup {backup.title} can be restored: {', '.join(seen)}."


def _wrong(backup: Backup, what: str) -> BackupError:
    return BackupError(f"The backup {backup.title} cannot be restored: {what}.", "Back up again, and prove that one.")


def _files(restic: Restic, snapshot: str, path: str) -> int:
    """restic compares each piece with its checksum."""
    with restic.dump(snapshot, path) as stream:
        return sum(member.isfile() for member, _content in members(stream))


def _database(restic: Restic, backup: Backup, part: str) -> int:
    snapshot, name = backup.parts[part], part.partition("/")[2]
    size = restic.nodes(snapshot.id, snapshot.path)[0]["size"]
    dumped: Counter[bytes] = Counter()
    with _server(restic.settings, size) as server:
        client = [*server, f"--database={name}"]
        try:
            _sql(server, [f"CREATE DATABASE {identifier(name)}".encode()])
            with restic.dump(snapshot.id, snapshot.path) as lines:
                _sql(client, dump.converted(_counting(lines, dumped), dump.Summary()))
            loaded = _sql(client, [b"SELECT COUNT(*) FROM %s;" % table for table in dumped]).split()
        except GaleraError as error:
            raise _wrong(backup, f"the dump of {name} fails: {str(error).rstrip('.')}") from None
    for (table, rows), found in zip(dumped.items(), map(int, loaded)):
        if found != rows:
            raise _wrong(backup, f"{name}.{table.decode(errors='replace')} has {found} of its {rows} rows")
    return sum(dumped.values())


def _counting(lines: Iterable[bytes], rows: Counter[bytes]) -> Iterator[bytes]:
    """mariadb-dump ends a line after each row. Triggers and routines, which may insert too, have another delimiter."""
    table, in_routine = b"", False
    for line in lines:
        if line.startswith(b"DELIMITER "):
            in_routine = line != b"DELIMITER ;\n"
        elif line.startswith(b"INSERT INTO `") and not in_routine:
            table = line[len(b"INSERT INTO ") :].partition(b"` ")[0] + b"`"
        if table and line.endswith((b"),\n", b");\n")):
            rows[table] += 1
        if line.endswith(b";\n"):
            table = b""
        yield line


def _sql(client: list[str], statements: Iterable[bytes]) -> bytes:
    with tempfile.TemporaryFile() as said:
        reader, writer = os.pipe()
        with subprocess.Popen(client, stdin=reader, stdout=said, stderr=said) as process:
            os.close(reader)
            # The client ends at the first error, and says which.
            with suppress(BrokenPipeError), open(writer, "wb") as pipe:
                pipe.writelines(statements)
        said.seek(0)
        if process.returncode:
            raise GaleraError(said.read().decode(errors="replace").strip()[-300:])
        return said.read()


@contextmanager
def _server(settings: Settings, size: int) -> Iterator[list[str]]:
    """Yield the client of an empty server without a network."""
    folder = settings.path("proof")
    shutil.rmtree(folder, ignore_errors=True)
    needed, free = _ROOM_FACTOR * size + _ROOM_SPARE, shutil.disk_usage(settings.state).free
    if free < needed:
        text = f"A proof needs {needed >> 20:,} MiB in {settings.state}, and {free >> 20:,} MiB are free."
        raise BackupError(text, "Free space on the web servers, or mount a disk there.")
    folder.mkdir(0o700)
    shutil.chown(folder, settings.user, settings.user)
    user = ["nice", "setpriv", f"--reuid={settings.user}", f"--regid={settings.user}", "--clear-groups"]
    user += ["--pdeathsig=KILL"]
    places = ["--no-defaults", f"--datadir={folder}/data", f"--tmpdir={folder}", "--innodb-log-file-size=32M"]
    client = ["mariadb", "--no-defaults", f"--socket={folder}/socket", "--binary-mode", "--max-allowed-packet=1G"]
    client += ["--skip-column-names", "--skip-print-query-on-error", "--local-infile=0", "--skip-ssl", "--user=root"]
    try:
        with open(folder / "log", "wb") as log:
            install = [*user, "mariadb-install-db", *places, "--skip-test-db", "--force"]
            subprocess.run(install, stdout=log, stderr=log, cwd="/", check=False)
            command = [*user, "/usr/sbin/mariadbd", *places, f"--socket={folder}/socket", *_SERVER]
            with subprocess.Popen(command, stdout=log, stderr=log, cwd="/") as server:
                try:
                    _wait_for(server, folder)
                    yield client
                finally:
                    server.kill()
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def _wait_for(server: subprocess.Popen[bytes], folder: Path) -> None:
    end = time.monotonic() + _STARTS_S
    while "ready for connections" not in (log := (folder / "log").read_text(errors="replace")):
        if server.poll() is not None or time.monotonic() > end:
            said = next((line for line in log.splitlines() if "ERROR" in line), log.strip()[-300:])
            raise BackupError(f"The proof's MariaDB does not start: {said}.", "Fix that, and prove again.")
        time.sleep(0.2)
