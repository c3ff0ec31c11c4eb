# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""INSERT with VALUES, which is most of a dump: only its head is read, unless there is a reason."""

from __future__ import annotations

import re
from collections.abc import Iterator

from .code import COMMENT, NAME, QUALIFIED, QUOTED, Code, unescaped, unquoted

HEAD = re.compile(
    rb"(?i)(?P<verb>INSERT|REPLACE)"
    rb"(?P<how>(?:\s|/\*M?!\d*|\*/|\b(?:LOW_PRIORITY|DELAYED|HIGH_PRIORITY|IGNORE|INTO)\b)+)"
    rb"""%s\s*(?P<columns>\((?:[^()`"]|`[^`]*`|"[^"]*")*\))?\s*\bVALUES?\b""" % QUALIFIED
)
_ROW = rb"""\s*\([^'"`()/#]*(?:'[^']*'[^'"`()/#]*)*\)"""
_PLAIN = re.compile(rb"%s(?:\s*,%s(?=,\s*\()){0,99}" % (_ROW, _ROW))
# A pattern that fails on a longer row takes longer than the loop.
_PLAIN_BYTES = 2**16
_TOKEN = re.compile(rb"%s|%s|[(),]|[0-9A-Fa-f]{32,}" % (QUOTED, COMMENT))
_ANOTHER = re.compile(rb"\s*,(?=(?:\s|/\*[^*]*\*/|(?:--\s|#)[^\n]*\n)*\()")
_UPSERT = rb"\bON\s+DUPLICATE\s+KEY\s+UPDATE\b"
# What ends a current row of a table with system versioning, before MariaDB 11.5 and since.
_CURRENT = (b"'2038-01-19 03:14:07.999999'", b"'2106-02-07 06:28:15.999999'")


def columns(head: re.Match[bytes]) -> list[str]:
    return [unquoted(one).lower() for one in re.findall(NAME, head["columns"] or b"")]


def is_plain(head: re.Match[bytes]) -> bool:
    """InnoDB has no INSERT DELAYED."""
    return not head["database"] and b"DELAYED" not in head["how"].upper()


def plain(head: re.Match[bytes]) -> bytes:
    """With as many lines as it had."""
    ignore = b" IGNORE" if b"IGNORE" in head["how"].upper() else b""
    lines = b"\n" * head.string.count(b"\n", 0, head.start("name"))
    return b"%s%s INTO %s%s" % (head["verb"], ignore, lines, head.string[head.start("name") : head.end()])


def following(mask: bytes, at: int, end: int) -> int:
    """Return where a row soon after the one at ``at`` begins; 0 if there is none before ``end``."""
    row = _PLAIN.match(mask, at, min(end, at + _PLAIN_BYTES))
    if not row:
        depth = 0
        for row in _TOKEN.finditer(mask, at, end):
            sign = mask[row.start()]
            depth += (sign == ord("(")) - (sign == ord(")"))
            if not depth and sign == ord(")"):
                break
        else:
            return 0
    comma = _ANOTHER.match(mask, row.end(), end) if row else None
    return comma.end() if comma else 0


def values(mask: bytes, at: int) -> Iterator[tuple[int, int, int]]:
    """Yield the number of each value's column, its start and its end."""
    depth = column = start = 0
    for token in _TOKEN.finditer(mask, at):
        sign = mask[token.start()]
        if depth == 1 and sign in b",)":
            yield column, start, token.start()
            column, start = column + 1, token.end()
        elif not depth and sign == ord("("):
            column, start = 0, token.end()
        depth += (sign == ord("(")) - (sign == ord(")"))


def upsert(text: bytes, backslashes: bool) -> bytes:
    """Return what follows the rows, and holds for all of them."""
    found = re.search(_UPSERT, text, re.I) and Code.of(text, backslashes).search(_UPSERT)
    return b" " + found.since(0).text if found else b""


def current(text: bytes, row_end: int) -> bytes:
    """Return the rows so that those which were current are so on each version of MariaDB."""
    pieces, at = [], 0
    for column, start, end in values(unescaped(text), 0):
        if column == row_end and text[start:end] in _CURRENT:
            pieces += [text[at:start], b"DEFAULT"]
            at = end
    return b"".join([*pieces, text[at:]])
