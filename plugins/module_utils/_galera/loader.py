# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Sends a dump's statements to a server, as a user that can change no other database."""

from __future__ import annotations

import os
import re
import subprocess
import tempfile
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from typing import IO

from .sql import GaleraError, Server, account, identifier, pattern

# A row that the cluster has taken is longer in a dump.
_PACKET = 1 << 30
_SESSION = "SET max_statement_time = 0, max_error_count = 65535, wait_timeout = 86400, net_read_timeout = 3600"
_WARNING = re.compile(r"Warning \(Code (\d+)\): (.*)")
# MariaDB has stored another value than it was given, or has left a row out.
_ALTERED = {1048, 1062, 1263, 1264, 1265, 1292, 1366, 1406, 1452, 1977, 4025}
_MOST_WARNINGS = 1000


@dataclass(frozen=True)
class Loader:
    server: Server
    user: str
    password: str = field(repr=False)

    def grant(self, privileges: str, database: str = "") -> None:
        """On one database, or on all."""
        on = identifier(pattern(database)) if database else "*"
        self.server.query(f"GRANT {privileges} ON {on}.* TO {account(self.user, 'localhost')}")

    def run(self, database: str, script: Iterable[bytes]) -> list[str]:
        """Return the warnings about altered rows. In binary mode the client runs none of its own commands."""
        command = [
            *(*self.server.command(), f"--user={self.user}", f"--database={database}", f"--init-command={_SESSION}"),
            *("--binary-mode", "--comments", "--local-infile=0", f"--max-allowed-packet={_PACKET}"),
            *("--show-warnings", "--skip-print-query-on-error", "--skip-reconnect"),
        ]
        reader, writer = os.pipe()
        environment = {**os.environ, "MYSQL_PWD": self.password}
        with tempfile.TemporaryFile() as errors:
            client = subprocess.Popen(command, stdin=reader, stdout=subprocess.PIPE, stderr=errors, env=environment)
            os.close(reader)
            with client, ThreadPoolExecutor(1) as beside:
                warnings = beside.submit(_warnings, client.stdout)
                # The client ends at the first error, and says which.
                with suppress(BrokenPipeError), open(writer, "wb") as pipe:
                    pipe.writelines(script)
            errors.seek(0)
            if client.returncode:
                raise GaleraError(errors.read().decode(errors="replace").strip()[-500:])
        return warnings.result()


def _warnings(printed: IO[bytes] | None) -> list[str]:
    """One for each column and cause."""
    found: dict[str, str] = {}
    for line in printed or ():
        warning = _WARNING.match(line[:1000].decode(errors="replace"))
        if warning and int(warning[1]) in _ALTERED and len(found) < _MOST_WARNINGS:
            found.setdefault(re.sub(r"'.*' for (?=column|key)| at row \d+", "", warning[2]), warning[2])
    return list(found.values())


@contextmanager
def loader(server: Server, user: str) -> Iterator[Loader]:
    """Its user has no rights yet. A session cannot raise max_allowed_packet, so the server's rises meanwhile."""
    password, named = os.urandom(16).hex(), account(user, "localhost")
    [[packet]] = server.query("SELECT @@GLOBAL.max_allowed_packet")
    try:
        server.query(f"SET GLOBAL max_allowed_packet = {_PACKET}; CREATE USER {named} IDENTIFIED BY '{password}'")
        yield Loader(server, user, password)
    finally:
        with suppress(GaleraError):
            server.query(f"SET GLOBAL max_allowed_packet = {packet}; DROP USER IF EXISTS {named}")
