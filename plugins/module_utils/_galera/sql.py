# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Statements for the local server, by its own client, as root."""

from __future__ import annotations

import subprocess

from .layout import SOCKET

_LOCAL = ("--no-defaults", f"--socket={SOCKET}", "--default-character-set=utf8mb4")
CLIENT = ("mariadb", *_LOCAL, "--connect-timeout=5")
DUMPER = ("mariadb-dump", *_LOCAL)
# All of a database, as it was at one moment.
DUMP_OPTIONS = (
    *("--single-transaction", "--routines", "--events", "--hex-blob", "--no-tablespaces", "--skip-dump-date"),
    "--max-allowed-packet=1G",
)


class GaleraError(Exception):
    """What cannot be done, with its remedy."""


def query(statements: str, timeout: float = 600) -> list[list[str]]:
    """They go in on standard input, and the client does not repeat one that fails: it may hold a secret."""
    command = [*CLIENT, "--batch", "--raw", "--skip-column-names", "--skip-print-query-on-error"]
    try:
        done = subprocess.run(
            command, input=statements, capture_output=True, encoding="utf-8", timeout=timeout, check=False
        )
    except (OSError, subprocess.TimeoutExpired) as error:
        raise GaleraError(f"MariaDB does not answer: {error}") from error
    if done.returncode:
        raise GaleraError(f"MariaDB says: {done.stderr.strip()}")
    return [line.split("\t") for line in done.stdout.splitlines()]


def identifier(name: str) -> str:
    return "`{}`".format(name.replace("`", "``"))


def literal(text: str) -> str:
    """The same in every sql_mode."""
    return f"_utf8mb4 x'{text.encode().hex()}'"


def account(user: str, host: str) -> str:
    return f"{identifier(user)}@{identifier(host)}"


def pattern(database: str) -> str:
    """In a grant an underscore stands for any character."""
    return database.replace("_", "\\_")
