# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether a dump is whole: each program ends one in its own way."""

from __future__ import annotations

import re

from ..sql import GaleraError

_RESTORED = rb"SET .*=.*@OLD_CHARACTER_SET_CLIENT\b(?! ?=)"
_SAVED_CHARSET = rb"SET @OLD_CHARACTER_SET_CLIENT ?="
_MYSQLDUMP = rb"-- (?:(?:MySQL|MariaDB) dump 10\.(?:1[3-9]|[2-9]\d)|mysqldump-php)"
_MIGRATED = rb"# Add constraints back in"
# A comment or statement, and what must follow it.
_PAIRS = {
    _MYSQLDUMP: rb"-- Dump completed",
    rb"-- Dump created by MySQL pump": rb"-- Dump end time",
    rb"-- Admin(?:er|erEvo|Neo) \d": rb"-- \d{4}-\d\d-\d\d \d\d:\d\d:\d\d",
    rb"# WordPress MySQL database migration": _MIGRATED,
    rb"# Data contents of table": rb"# End of data contents|%s|%s" % (_MIGRATED, _RESTORED),
    rb"/\* DUPLICATOR.*MYSQL SCRIPT": rb"/\* DUPLICATOR\w*_EOF",
    # Older ones write the year first, and have no ending.
    rb"/\* Navicat .* Date: \d\d/\d\d/\d{4}": rb"SET FOREIGN_KEY_CHECKS ?= ?1",
    _SAVED_CHARSET: _RESTORED,
    # UpdraftPlus restores only the character set.
    rb"SET @OLD_SQL_MODE ?=": rb"SET .*=.*@OLD_SQL_MODE\b(?! ?=)|%s" % _RESTORED,
    rb"START TRANSACTION|BEGIN(?: WORK)?$": rb"COMMIT\b",
    rb"LOCK TABLE": rb"UNLOCK TABLE",
    rb"ALTER TABLE .* DISABLE KEYS$": rb"ALTER TABLE .* ENABLE KEYS$",
}
_BEGINS = re.compile(b"|".join(b"(%s)" % one for one in _PAIRS), re.I)
_ENDS = {begin: re.compile(end, re.I) for begin, end in _PAIRS.items()}
# It does not restore what it saves.
_OLD_PHPMYADMIN = re.compile(rb"-- version (?:2\.|3\.[0-3]\.)")
_FAILED = re.compile(rb"(?:--|#) (?:Error reading (?:data|structure)|failed on view|insufficient privileges to SHOW)")
_OTHER_SYSTEM = re.compile(rb"-- PostgreSQL database|PRAGMA foreign_keys")
_AGAIN = "Make it again, and check that there is room for it."


class Endings:
    def __init__(self) -> None:
        self._open: dict[bytes, int] = {}
        self._restores = True

    def see(self, line: int, text: bytes) -> None:
        """``text`` is a comment, or a statement that is unwrapped."""
        text = b" ".join(text[:1000].split())
        if _FAILED.match(text):
            raise GaleraError(
                f"Line {line} says that the program which made the dump left something out. Make it again."
            )
        if _OTHER_SYSTEM.match(text):
            raise GaleraError("The dump is of PostgreSQL or SQLite. Name one of MariaDB or MySQL.")
        self._restores &= not _OLD_PHPMYADMIN.match(text)
        self._open = {begin: at for begin, at in self._open.items() if not _ENDS[begin].match(text)}
        if (found := _BEGINS.match(text)) and found.lastindex:
            begin = list(_PAIRS)[found.lastindex - 1]
            if begin == _MYSQLDUMP and begin in self._open:
                raise GaleraError(f"The dump ends in the middle, and in line {line} another begins. {_AGAIN}")
            if begin != _SAVED_CHARSET or self._restores:
                self._open[begin] = line

    def check(self) -> None:
        if self._open:
            line = min(self._open.values())
            raise GaleraError(
                f"The dump ends in the middle: the ending that belongs to line {line} is missing. {_AGAIN}"
                " If you have shortened it yourself, delete that line too."
            )


def unended(line: int) -> GaleraError:
    return GaleraError(f"The dump ends in the middle. What begins in line {line} has no end. {_AGAIN}")
