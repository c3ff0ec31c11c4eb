# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A dump as people have it, turned into one that replicates and stays within one database. No server is asked."""

from __future__ import annotations

import bz2
import codecs
import gzip
import io
import lzma
import re
import zipfile
import zlib
from collections.abc import Iterable, Iterator
from contextlib import ExitStack
from dataclasses import dataclass, field
from typing import IO, Any

from .sql import GaleraError

_PACKED: dict[bytes, Any] = {b"\x1f\x8b": gzip.open, b"BZh": bz2.open, b"\xfd7zXZ": lzma.open}
_STRING = rb"""'[^'\\]*(?:\\.[^'\\]*)*'|"[^"\\]*(?:\\.[^"\\]*)*"|`[^`]*`"""
# Other than those that MariaDB executes.
_COMMENT = rb"/\*(?!M?!).*?\*/|(?:--(?=\s|\Z)|#)[^\n]*"
_NAME = rb"""(?:`([^`]+)`|"([^"]+)"|([\w$\x80-\xff-]+))"""
_EXECUTED = rb"(?:/\*M?!\d+\s*)?"
# Only rows are longer. They are not held in memory.
_LONGEST = 2**20

# Lines between statements.
_DELIMITER = re.compile(rb"(?i)\s*DELIMITER\s+(\S+)")
# The sandbox line, which some clients refuse in binary mode, and warnings that came along from standard error.
_NOISE = re.compile(
    rb"/\*M?!999999\\-[^*]*\*/\s*$|(?:mysqldump: \[Warning\]|Warning: Using a pass|\S+: Deprecated pro)"
)
_FAILED = re.compile(rb"(?:mysqldump|mariadb-dump)(?:\.exe)?: ")
_OTHER_SYSTEM = re.compile(rb"-- PostgreSQL database|PRAGMA foreign_keys")

# Statements.
_ROWS = re.compile(rb"(?i)(?:INSERT|REPLACE)\s")
_TABLE = re.compile(
    rb"(?i)(%s)(CREATE|ALTER)\s+(?:OR\s+REPLACE\s+)?TABLE\b\s*(?:%sIF\s+NOT\s+EXISTS\s*(?:\*/\s*)?)?(?:%s\.)?%s"
    % (_EXECUTED, _EXECUTED, _NAME, _NAME)
)
_USE = re.compile(rb"(?i)USE\b\s*%s\s*[^\w\s]+\Z" % _NAME)
_DATABASE = re.compile(
    rb"(?i)%s(?:CREATE(?:\s+OR\s+REPLACE)?|DROP|ALTER)\s+(?:DATABASE|SCHEMA)\b\s*"
    rb"(?:%sIF\s+(?:NOT\s+)?EXISTS\s*(?:\*/\s*)?)?(?:(?:DEFAULT|CHARACTER|CHARSET|COLLATE)\s|%s)"
    % (_EXECUTED, _EXECUTED, _NAME)
)
# What needs an administrator, and means nothing here.
_SERVERS = re.compile(
    rb"(?i)%s(?:SET\s+(?:@@GLOBAL\.|GLOBAL\s+)GTID_|SET\s+(?:@@SESSION\.|SESSION\s+)?SQL_LOG_BIN\b"
    rb"|CHANGE\s+(?:MASTER|REPLICATION)\s|(?:START|STOP)\s+(?:SLAVE|REPLICA)\b)" % _EXECUTED
)
_DEFINER = re.compile(
    rb"(?i)((?:/\*M?!\d+\b|\*/|\s|(?:CREATE|ALTER|OR|REPLACE|ALGORITHM\s*=\s*\w+)\b)*)"
    rb"DEFINER\s*=\s*(?!CURRENT_)(?:%s|\w+)(?:@(?:%s|[\w.%%-]+))?" % (_STRING, _STRING)
)
# Each passes over strings, names in quotes and comments.
_TABLE_OPTION = re.compile(
    rb"""(?is)\b(?:ENGINE\s*(?:=\s*)?|TYPE\s*=\s*)"""
    rb"""(['"`]?)(?P<engine>MyISAM|Aria|MEMORY|HEAP|ARCHIVE|CSV|InnoDB)\b\1"""
    rb"|(?P<foreign> ?\b(?:ROW_FORMAT\s*=\s*(?:FIXED|PAGE)|(?:PAGE_CHECKSUM|TRANSACTIONAL)\s*=\s*\d))|%s|%s"
    % (_STRING, _COMMENT)
)
_COLLATION = re.compile(rb"(?s)\butf8mb4_0900_(\w+)|%s|%s" % (_STRING, _COMMENT))
# For MySQL 8's, which MariaDB 10.11 does not know.
_COLLATIONS = {b"ai_ci": b"uca1400_ai_ci", b"as_ci": b"uca1400_as_ci", b"as_cs": b"uca1400_as_cs"}
# How a dump begins, and then ends: mysqldump's comments, the settings that it restores, phpMyAdmin's transaction.
_PAIRS = (
    (re.compile(rb"-- (?:MySQL|MariaDB) dump "), re.compile(rb"-- Dump completed")),
    (re.compile(rb"/\*!\d+ SET @OLD_SQL_MODE="), re.compile(rb"(?i)%sSET SQL_MODE ?= ?\S*@OLD_SQL_MODE" % _EXECUTED)),
    (re.compile(rb"(?i)START TRANSACTION\b"), re.compile(rb"(?i)COMMIT\b")),
)
_AGAIN = "Make it again, and check that there is room for it."


@dataclass
class Summary:
    tables: list[str] = field(default_factory=list)
    converted: list[str] = field(default_factory=list)
    databases: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    definitions: list[Definition] = field(default_factory=list)
    source: str = ""
    size: int = 0
    rows: dict[str, int] = field(default_factory=dict)


@dataclass
class Definition:
    kind: str
    name: str
    line: int
    definer: tuple[str, str] | None
    settings: dict[str, str]
    text: bytes

    def statement(self, database: str, definer: str) -> bytes:
        return b"CREATE " + (f"DEFINER={definer} ".encode() if definer else b"") + self.text


_DEFINITION = re.compile(
    rb"(?is)\s*(CREATE|DROP)\s+(?:OR REPLACE\s+)?(?:ALGORITHM=\w+\s+)?(?:DEFINER=`([^`]*)`(?:@`([^`]*)`)?\s+)?"
    rb"((?:SQL SECURITY \w+\s+)?(VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT)\s+(?:IF EXISTS\s+)?`?([^`\s(]+).*?)[;$\s]*\Z"
)
_UNWANTED = re.compile(
    rb"(?i)(?:UN)?LOCK TABLES|.*(?:DIS|EN)ABLE KEYS|START TRANSACTION|SET (?:@OLD_)?AUTOCOMMIT|SET .*innodb_strict_mode"
)


def _defined(text: bytes) -> re.Match[bytes] | None:
    return None if _ROWS.match(text) else _DEFINITION.match(re.sub(rb"/\*!\d+|\*/", b" ", text))


def survey(path: str, exact: bool = False) -> Summary:
    summary, found = Summary(), {}
    for _piece in converted(lines(path), summary) if not exact else ():
        pass
    for text, whole in _Splitter().pieces(lines(path)):
        summary.size += len(text)
        if exact and whole:
            _statement(text, summary)
        if exact and (rows := re.match(rb"INSERT INTO `([^`]+)`", text)):
            summary.rows[rows[1].decode()] = summary.rows.get(rows[1].decode(), 0) + text.count(b"),\n") + 1
        if whole and (one := _defined(text)) and one[1].upper() == b"CREATE":
            kind, name = one[5].decode().upper(), one[6].decode()
            definer = (one[2].decode(), (one[3] or b"").decode()) if one[2] else None
            found[kind, name] = Definition(kind, name, 0, definer, {}, one[4])
    summary.definitions, summary.source = list(found.values()), "".join(summary.databases)
    return summary


def script(path: str, summary: Summary, database: str) -> Iterator[bytes]:
    for text, whole in _Splitter().pieces(lines(path)):
        if whole and not _ROWS.match(text):
            gone = _defined(text) or _UNWANTED.match(text)
            text = b"\n" * text.count(b"\n") if gone else _statement(text, Summary())
        yield text


def lines(path: str) -> Iterator[bytes]:
    """Yield the lines of a file that may be compressed, or saved as UTF-16 by PowerShell."""
    try:
        with ExitStack() as stack:
            file = _unpacked(stack, stack.enter_context(open(path, "rb")))
            head = _head(file)
            if head[257:262] == b"ustar":
                raise GaleraError("The file is a tar archive. Unpack it, and name the dump.")
            if head[:2] in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE):
                text = stack.enter_context(io.TextIOWrapper(file, "utf-16", newline="\n"))
                yield from (line.encode() for line in text)
            else:
                file.read(len(codecs.BOM_UTF8) if head.startswith(codecs.BOM_UTF8) else 0)
                yield from file
    # A zip archive with a password or an unknown method raises RuntimeError.
    except (OSError, EOFError, UnicodeError, RuntimeError, lzma.LZMAError, zipfile.BadZipFile, zlib.error) as error:
        raise GaleraError(f"The dump cannot be read: {error}. Make it again, or unpack it.") from error


def _head(file: IO[bytes]) -> bytes:
    head = file.read(512)
    file.seek(0)
    return head


def _unpacked(stack: ExitStack, file: IO[bytes]) -> IO[bytes]:
    """A web server may have compressed phpMyAdmin's gz once more."""
    if _head(file).startswith(b"PK\x03\x04"):
        archive = stack.enter_context(zipfile.ZipFile(file))
        dumps = [one for one in archive.namelist() if one.lower().endswith(".sql") and "__MACOSX" not in one]
        if len(dumps) != 1:
            raise GaleraError(f"The archive has {len(dumps)} files that end in .sql. Unpack it, and name one.")
        return stack.enter_context(archive.open(dumps[0]))
    for _layer in range(2):
        head = _head(file)
        for opens in (opens for magic, opens in _PACKED.items() if head.startswith(magic)):
            file = stack.enter_context(opens(file, "rb"))
    return file


def converted(source: Iterable[bytes], summary: Summary) -> Iterator[bytes]:
    """Yield the dump in pieces, as it is to be loaded. Rows and text in quotes stay, and so do the numbers of lines."""
    splitter, unended = _Splitter(), set()
    for text, whole in splitter.pieces(source):
        if splitter.in_long_statement or (whole and _ROWS.match(text)):
            yield text
            continue
        for pair in _PAIRS:
            if pair[0].match(text):
                unended.add(pair)
            elif pair[1].match(text):
                unended.discard(pair)
        yield _statement(text, summary) if whole else text
    if unended or (summary.tables and splitter.unended):
        where = f" What begins in line {splitter.unended} has no end." if splitter.unended else ""
        raise GaleraError(f"The dump ends in the middle.{where} {_AGAIN}")
    if len(summary.databases) > 1:
        raise GaleraError(f"The dump has the databases {', '.join(summary.databases)}. Make a dump of each.")
    if not summary.tables:
        raise GaleraError("The file creates no table. Name a dump in SQL, plain or as gz, bz2, xz or zip.")


class _Splitter:
    """Finds statements as MariaDB's client does."""

    def __init__(self) -> None:
        self._token = self._tokens(b";")
        # The line in which the current statement began, and what is held of it.
        self._begun, self._held, self._size = 0, list[bytes](), 0
        # The quote or comment that is open at the end of a line, and where it was opened.
        self._inside, self._opened = b"", 0

    @property
    def unended(self) -> int:
        return self._begun or (self._opened if self._inside else 0)

    @property
    def in_long_statement(self) -> bool:
        return self._size > _LONGEST

    @staticmethod
    def _tokens(delimiter: bytes) -> re.Pattern[bytes]:
        """Code comes in long runs, strings included: rows are most of a dump."""
        return re.compile(
            rb"""(?s)(?P<blank>\s+|%s)|(?P<end>%s)|(?:[^'"`/#%s-]+|%s){1,999}|(?P<open>/\*(?!M?!)|['"`]).*|."""
            % (_COMMENT, re.escape(delimiter), re.escape(delimiter[:1]), _STRING)
        )

    def pieces(self, source: Iterable[bytes]) -> Iterator[tuple[bytes, bool]]:
        """Yield each with whether it is a whole statement."""
        for number, line in enumerate(source, 1):
            if not self.unended and (own := self._between(number, line)):
                yield own, False
            else:
                yield from self._split(number, line)

    def _between(self, number: int, line: bytes) -> bytes:
        """Return what stands for a line that is no SQL."""
        if _FAILED.match(line) and not _NOISE.match(line):
            raise GaleraError(f"Line {number} is an error of the program that made the dump. Make it again.")
        if _OTHER_SYSTEM.match(line):
            raise GaleraError("The dump is of PostgreSQL or SQLite. Name one of MariaDB or MySQL.")
        if found := _DELIMITER.match(line):
            self._token = self._tokens(found[1])
            # In binary mode the client would take a carriage return for a part of it.
            return found[0] + b"\n"
        return b"\n" if _NOISE.match(line) else line if line.startswith(b"--") else b""

    def _split(self, number: int, line: bytes) -> Iterator[tuple[bytes, bool]]:
        before, self._inside = self._inside, b""
        for token in self._token.finditer(before + line):
            kind, continued = token.lastgroup, bool(before) and not token.start()
            text = token[0][len(before) :] if continued else token[0]
            if kind == "open":
                self._inside = b"/* " if token["open"] == b"/*" else token["open"]
                self._opened = self._opened if continued else number
            if not self._begun and (kind == "blank" or self._inside == b"/* "):
                yield text, False
                continue
            self._begun = self._begun or number
            self._held.append(text)
            self._size += len(text)
            if kind == "end" or self.in_long_statement:
                yield b"".join(self._held), not self.in_long_statement
                self._held.clear()
            if kind == "end":
                self._begun = self._size = 0


def _statement(text: bytes, summary: Summary) -> bytes:
    named = _USE.match(text) or _DATABASE.match(text)
    if named or _SERVERS.match(text):
        _note(summary.databases, _name(named))
        return b"\n" * text.count(b"\n")
    if table := _TABLE.match(text):
        text = _table(text, table, summary)
    elif definer := _DEFINER.match(text):
        text = definer[1] + text[definer.end() :]
    return _COLLATION.sub(lambda x: b"utf8mb4_" + _COLLATIONS.get(x[1], b"nopad_bin") if x[1] else x[0], text)


def _table(text: bytes, head: re.Match[bytes], summary: Summary) -> bytes:
    """One in a comment stands in for a view, until that can be made."""
    name = _name(head)
    if head[2].upper() == b"CREATE":
        _note(summary.tables, name)

    def option(found: re.Match[bytes]) -> bytes:
        if not found["engine"]:
            return b"" if found["foreign"] else found[0]
        if found["engine"].lower() != b"innodb" and not head[1]:
            _note(summary.converted, name)
        return b"ENGINE=InnoDB"

    return head[0] + _TABLE_OPTION.sub(option, text[head.end() :])


def _name(named: re.Match[bytes] | None) -> str:
    """The last one in the pattern, in whatever quotes."""
    return next(filter(None, named.groups()[-3:] if named else ()), b"").decode(errors="replace")


def _note(found: list[str], name: str) -> None:
    if name and name not in found:
        found.append(name)
