# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Statements for a server, by its own client."""

from __future__ import annotations

import os
import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import IO, cast

from .layout import SOCKET

_ESCAPED = {"0": "\0", "n": "\n", "t": "\t"}
_BATCH = ("--connect-timeout=5", "--batch", "--skip-column-names", "--skip-print-query-on-error", "--binary-mode")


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
        try:
            done = subprocess.run(
                [*self.command(), *_BATCH],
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

    @contextmanager
    def session(self) -> Iterator[Session]:
        """Yield one connection, for a transaction or a lock."""
        command = [*self.command(), *_BATCH, "--quick", "--unbuffered", "--skip-reconnect", "--max-allowed-packet=1G"]
        pipe = subprocess.PIPE
        with subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=pipe, bufsize=1 << 16) as client:
            try:
                yield Session(client)
            finally:
                client.kill()
                with suppress(BrokenPipeError):
                    cast(IO[bytes], client.stdin).close()


class Session:
    """It ends with its first error."""

    def __init__(self, client: subprocess.Popen[bytes]) -> None:
        self._input, self._output, self._errors = (
            cast(IO[bytes], one) for one in (client.stdin, client.stdout, client.stderr)
        )
        self._mark = os.urandom(16).hex().encode()

    def lines(self, statements: str) -> Iterator[bytes]:
        """Yield rows as the client prints them, while they come. Only the last statement may have any."""
        with suppress(BrokenPipeError):
            self._input.write(b"%s;\nSELECT '%s', @@error_count;\n" % (statements.encode(), self._mark))
            self._input.flush()
        for line in self._output:
            if line == self._mark + b"\t0\n":
                return
            if line.startswith(self._mark) or not line.endswith(b"\n"):
                raise GaleraError("MariaDB has broken off its answer")
            yield line[:-1]
        raise GaleraError(f"MariaDB says: {self._errors.read().decode(errors='replace').strip()}")

    def ask(self, statements: str) -> list[list[str]]:
        return _rows(b"".join(one + b"\n" for one in self.lines(statements)))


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
