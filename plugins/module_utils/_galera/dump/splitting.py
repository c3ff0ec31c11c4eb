# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Finds statements as MariaDB's client does, and cuts an INSERT of very many rows into several."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ..sql import GaleraError
from . import rows
from .code import QUOTED, unescaped

# Galera sends a transaction in one piece, and other writes wait for it.
TRANSACTION = 2**20
_LONG = 4 * TRANSACTION
_LONGEST = 2**30 - 2**10
_LINE = 2**12

_BLANK = re.compile(rb"\s*")
_PROGRAM = rb"(?:\S*[/\\])?(?:mysqldump|mysqlpump|mariadb-dump)(?:\.exe)?: "
# Lines that came along from standard error, after which the dump is whole.
_HARMLESS = (
    _PROGRAM + rb"(?:\[Warning\]|Warning:|Deprecated program|Error: .* when trying to dump tablespaces)",
    rb"Warning: (?:Using (?:a password|unique option)|A partial dump|World-writable|The option)",
    rb"In order to ensure a consistent backup|WARNING: (?:Forcing protocol|option --ssl|--\S+ is deprecated)",
    rb"Info: Using unique option|Unable to use a TTY|Defaulted container|stdin: is not a tty|Connection to \S+ closed",
)
_BETWEEN = re.compile(
    rb"(?P<noise>/\*M?!999999\\-[^*]*\*/|Enter password:|\xef\xbb\xbf|\x1a|(?:%s|--[^\0- ])[^\n]*)"
    rb"|(?P<failed>%s)|(?P<line>--|#)|(?P<block>/\*(?!M?!))|(?i:DELIMITER)[ \t]+(?P<delimiter>\S+)[^\n]*"
    rb"|(?P<use>(?i:USE) +(?:[\w-]+|`[^`\n]+`)(?=[ \r]*\n))" % (b"|".join(_HARMLESS), _PROGRAM)
)
# Under another delimiter, a semicolon still ends all but these.
_COMPOUND = re.compile(
    rb"(?i)(?:/\*M?!\d*\s*)?CREATE\b(?!\s+(?:\w+\s+){0,2}(?:TABLE|SEQUENCE|DATABASE|SCHEMA|INDEX)\s)"
)
_SPECIAL = re.compile(rb"(?P<line>--[\0- ]|#)|(?P<block>/\*(?!M?!))|(?P<quote>['\"`])")


class Piece(NamedTuple):
    """A statement without its delimiter, a part of one, or a comment between statements."""

    line: int
    offset: int
    text: bytes
    # The text without escaped quotes. A comment has none.
    mask: bytes
    # Since the last statement the file had nothing but its semicolon, blanks and comments.
    adjacent: bool = False
    # These are further rows of the last piece's INSERT.
    continued: bool = False


class Unended(Exception):  # noqa: N818
    """The dump ends within what begins in this line."""


class Splitter:
    def __init__(self, blocks: Iterable[bytes], backslashes: bool = True) -> None:
        self._blocks = iter(blocks)
        self._backslashes = backslashes
        self._text = self._mask = b""
        # The place in the text up to which all has been yielded, and its line.
        self._at, self._line = 0, 1
        self.size = 0
        self._delimit(b";")

    def escape(self, backslashes: bool) -> None:
        """Follow NO_BACKSLASH_ESCAPES."""
        if backslashes != self._backslashes:
            self._backslashes = backslashes
            self._more()

    def _delimit(self, delimiter: bytes) -> None:
        code = rb"""[^'"`/#;%s-]*""" % re.escape(delimiter[:1])
        signs = [one for one in (rb"-(?=[^-])", rb"/(?=[^*])") if one[:1] != delimiter[:1]]
        self._run = re.compile(rb"%s(?:(?:%s)%s){0,2000}" % (code, b"|".join([QUOTED, *signs]), code))
        self._delimiter, self._adjacent = delimiter, False

    def _more(self) -> bool:
        """It grows by a share of what is held, since a string without an end is read again."""
        held = len(self._text) - self._at
        if held > _LONGEST:
            raise self._too_long()
        blocks, read = [self._text[self._at :]], 0
        self._text = self._mask = b""
        for block in self._blocks:
            blocks.append(block)
            read += len(block)
            if read > held // 2:
                break
        self._text, self._at, self.size = b"".join(blocks), 0, self.size + read
        blocks.clear()
        self._mask = unescaped(self._text) if self._backslashes else self._text
        return bool(read)

    def _too_long(self) -> GaleraError:
        return GaleraError(
            f"The statement in line {self._line} is longer than 1 GB, the most that max_allowed_packet can be."
            " Take that row out of the dump."
        )

    def _has(self, length: int) -> bool:
        while len(self._text) - self._at < length:
            if not self._more():
                return False
        return True

    def _skip(self, length: int) -> None:
        self._line += self._text.count(b"\n", self._at, self._at + length)
        self._at += length

    def _take(self, length: int, comment: bool = False, continued: bool = False) -> Piece:
        if length > _LONGEST:
            raise self._too_long()
        text = self._text[self._at : self._at + length]
        mask = b"" if comment else text if self._mask is self._text else self._mask[self._at : self._at + length]
        piece = Piece(self._line, self.size - len(self._text) + self._at, text, mask, self._adjacent, continued)
        self._skip(length)
        return piece

    def _until(self, sign: bytes, length: int) -> int:
        """Return the length up to and with the next such sign. A line may end with the file."""
        while (found := self._mask.find(sign, self._at + length)) < 0:
            if not self._more():
                if sign == b"\n":
                    return len(self._text)
                raise Unended(self._line)
        return found + len(sign) - self._at

    def __iter__(self) -> Iterator[Piece]:
        while self._has(_LINE) or self._at < len(self._text):
            if blank := _end(_BLANK, self._text, self._at) - self._at:
                self._skip(blank)
            elif not (found := _BETWEEN.match(self._text, self._at)):
                yield from self._statement()
            elif found["line"] or found["block"]:
                yield self._take(self._until(b"\n", 0) if found["line"] else self._until(b"*/", 2), comment=True)
            elif found["use"]:
                yield self._take(len(found[0]))
            elif found["failed"]:
                raise GaleraError(f"Line {self._line} is an error of the program that made the dump. Make it again.")
            else:
                self._delimit(found["delimiter"] or self._delimiter)
                self._skip(len(found[0]))

    def _statement(self) -> Iterator[Piece]:
        length, long, continued, line = 0, _LONG, False, self._line
        ends = (self._delimiter,) if _COMPOUND.match(self._text, self._at) else (self._delimiter, b";")
        while True:
            length = _end(self._run, self._mask, self._at + length) - self._at
            if length > long:
                while length > TRANSACTION and (cut := self._cut(length, continued)):
                    self._adjacent = False
                    yield self._take(cut - 1, continued=continued)
                    self._skip(1)
                    length, continued = length - cut, True
                long = max(_LONG, 2 * length)
            self._has(length + len(self._delimiter) + 3)
            if self._mask.startswith(ends, self._at + length):
                break
            if self._at + length >= len(self._text):
                raise Unended(line)
            if special := _SPECIAL.match(self._mask, self._at + length):
                sign = special["quote"] or (b"\n" if special["line"] else b"*/")
                length = self._until(sign, length + (2 if special["block"] else 1))
            else:
                length += 1
        if length:
            yield self._take(length, continued=continued)
        self._skip(len(self._delimiter) if self._mask.startswith(self._delimiter, self._at) else 1)
        self._adjacent = bool(length) and self._delimiter == b";" and not continued

    def _cut(self, length: int, continued: bool) -> int:
        """Return the length of the rows for one transaction, with the comma after them."""
        head = rows.HEAD.match(self._text, self._at)
        if not (head or continued):
            return 0
        at, cut = head.end() if head else self._at, 0
        while cut < TRANSACTION and (at := rows.following(self._mask, at, self._at + length)):
            cut = at - self._at
        return cut


def _end(always: re.Pattern[bytes], text: bytes, at: int) -> int:
    found = always.match(text, at)
    return found.end() if found else at
