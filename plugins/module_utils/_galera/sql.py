# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Statements for a server, by its own client."""

from __future__ import annotations

import re
import subprocess
from dataclasses import dataclass

from .layout import SOCKET

_ESCAPED = {"0": "\0", "n": "\n", "t": "\t"}


class GaleraError(Exception):
    """What cannot be done, with its remedy."""


@dataclass(frozen=True)
class Server:
    """``login`` has the options by which clients reach it."""

    login: tuple[str, ...]

    @classmethod
    def local(cls, socket: str = SOCKET) -> Server:
        return cls(("--no-defaults", f"--socket={socket}", "--skip-ssl"))

    def command(self, program: str = "mariadb") -> list[str]:
        return [program, *self.login, "--default-character-set=utf8mb4"]

    def query(self, statements: str, timeout: float = 600) -> list[list[str]]:
        """They go in on standard input, and the client does not repeat one that fails: it may hold a secret."""
        options = ["--connect-timeout=5", "--batch", "--skip-column-names", "--skip-print-query-on-error"]
        try:
            done = subprocess.run(
                [*self.command(), *options, "--binary-mode"],
                input=statements.encode(),
                capture_output=True,
                timeout=timeout,
                check=False,
            )
        except (OSError, subprocess.TimeoutExpired) as error:
            raise GaleraError(f"MariaDB does not answer: {error}") from error
        if done.returncode:
            raise GaleraError(f"MariaDB says: {done.stderr.decode(errors='replace').strip()}")
        return _rows(done.stdout)


query = Server.local().query


def _rows(printed: bytes) -> list[list[str]]:
    """Of a client in batch mode."""
    lines = printed.decode(errors="replace").split("\n")[:-1]
    return [[re.sub(r"\\(.)", lambda x: _ESCAPED.get(x[1], x[1]), one) for one in line.split("\t")] for line in lines]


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
