# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The rows of a table as the server stores them: their checksum, and statements that bring them back bit for bit."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from .sql import Session, identifier

# What a value looks like depends on these.
SETTINGS = "SET time_zone = '+00:00', sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES', max_statement_time = 0"
_STATEMENT_BYTES = 1 << 20
_NUMBERS = ("tinyint", "smallint", "mediumint", "int", "bigint", "decimal", "year")
_TEXTS = ("date", "time", "datetime", "timestamp", "inet4", "inet6", "uuid")
# Others have bytes that do not come back from Unicode.
_CONVERTIBLE = ("utf8mb4", "utf8mb3", "latin1")
# A current row of a table with system versioning ends then or, since MariaDB 11.5, later.
_NO_END = "TIMESTAMP '2038-01-19 03:14:07.999999'"


class Checksum(NamedTuple):
    """The same for the same rows: in any order, in any engine, and in each version of MariaDB."""

    rows: int = 0
    total: int = 0


class Column(NamedTuple):
    """As in information_schema.columns."""

    name: str
    type: str
    charset: str = "NULL"
    generated: str = "NULL"

    def exact(self) -> tuple[str, Callable[[bytes], bytes]]:
        """Return what to select, and what makes a literal of that as the client prints it."""
        name = identifier(self.name)
        if self.generated == "ROW END":
            return f"LEAST({name}, {_NO_END})", _text
        # The server prints six digits of a FLOAT.
        if self.type in ("float", "double"):
            return f"CAST({name} AS DOUBLE)", _real
        # An ENUM that holds no value prints like one that holds ''.
        if self.type in ("enum", "set", "bit"):
            return f"CAST({name} AS UNSIGNED)", bytes
        if self.type in _NUMBERS:
            return name, bytes
        if self.type in _TEXTS or self.charset in _CONVERTIBLE:
            return name, _text
        return name if self.charset == "NULL" else f"CAST({name} AS BINARY)", _bytes


def _real(printed: bytes) -> bytes:
    """Without an exponent it would be read as a DECIMAL."""
    return printed if b"e" in printed else printed + b"e0"


def _text(printed: bytes) -> bytes:
    """The client's escapes are those of SQL."""
    return b"'%s'" % printed.replace(b"'", b"\\'").replace(b"\r", b"\\r").replace(b"\x1a", b"\\Z")


def _bytes(printed: bytes) -> bytes:
    parts = (x.replace(b"\\0", b"\0").replace(b"\\n", b"\n").replace(b"\\t", b"\t") for x in printed.split(b"\\\\"))
    return b"0x" + b"\\".join(parts).hex().encode() if printed else b"''"


@dataclass(frozen=True)
class Contents:
    """Of one table, without the columns that the server computes. Sessions must have ``SETTINGS``."""

    database: str
    table: str
    columns: Sequence[Column]
    history: bool = False

    @classmethod
    def of(cls, database: str, table: str, columns: Sequence[Column], versioned: bool) -> Contents:
        """A history that goes by transactions has no meaning in another server."""
        period = [one for one in columns if one.generated in ("ROW START", "ROW END")]
        period = period or [Column("row_start", "timestamp"), Column("row_end", "timestamp", generated="ROW END")]
        history = versioned and period[0].type == "timestamp"
        return cls(database, table, [*(one for one in columns if one.generated == "NULL"), *period * history], history)

    @property
    def names(self) -> str:
        return ", ".join(identifier(one.name) for one in self.columns)

    @property
    def _source(self) -> str:
        return f"{identifier(self.database)}.{identifier(self.table)}{' FOR SYSTEM_TIME ALL' * self.history}"

    @property
    def _digest(self) -> str:
        """Of a row. The server computes it from what it stores, so it shows what a dump gets wrong."""
        cells = "".join(f", IFNULL(CRC32({one.exact()[0]}), '-')" for one in self.columns)
        return f"CRC32(CONCAT_WS(',', ''{cells}))"

    def checksum(self, session: Session) -> Checksum:
        [(rows, total)] = session.ask(f"SELECT COUNT(*), IFNULL(SUM({self._digest}), 0) FROM {self._source}")
        return Checksum(int(rows), int(total))

    def inserts(self, session: Session) -> Iterator[tuple[bytes, Checksum]]:
        """Yield statements with one row in each line, and the checksum of all rows so far."""
        exact = [one.exact() for one in self.columns]
        # The client prints NULL as it prints that word.
        nulls = "".join(f", ISNULL({identifier(one.name)})" for one in self.columns)
        selected = ", ".join([self._digest, f"CONCAT(''{nulls})", *(selection for selection, _literal in exact)])
        head = f"INSERT INTO {identifier(self.table)} ({self.names}) VALUES\n(".encode()
        literals, null = [literal for _selection, literal in exact], ord("1")
        rows: list[bytes] = []
        size = count = total = 0
        for line in session.lines(f"SELECT SQL_NO_CACHE {selected} FROM {self._source}"):
            if rows and size + len(line) > _STATEMENT_BYTES:
                yield b"%s%s);\n" % (head, b"),\n(".join(rows)), Checksum(count, total)
                rows, size = [], 0
            digest, flags, *values = line.split(b"\t")
            rows.append(b",".join([b"NULL" if x == null else f(one) for f, x, one in zip(literals, flags, values)]))
            size, count, total = size + len(line), count + 1, total + int(digest)
        if rows:
            yield b"%s%s);\n" % (head, b"),\n(".join(rows)), Checksum(count, total)
