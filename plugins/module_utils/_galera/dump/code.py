# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A statement in which patterns find code, and never what strings, quoted names and comments hold."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass

NAME = rb"""(?:(?:`[^`]*`)+|(?:"[^"]*")+|[\w$\x80-\xff]+)"""
QUALIFIED = rb"(?:(?P<database>%s)\s*\.\s*)?(?P<name>%s)" % (NAME, NAME)
QUOTED = rb"""'[^']*'|"[^"]*"|`[^`]*`"""
COMMENT = rb"/\*(?s:.*?)\*/|(?:--(?![^\0- ])|#)[^\n]*"
_TOKEN = re.compile(
    rb"""(?P<quoted>(?:'[^']*')+|(?:"[^"]*")+|(?:`[^`]*`)+)|(?P<open>/\*(?P<ours>M?)!(?P<version>\d{5,6})?)"""
    rb"|(?P<close>\*/(?!\*))|%s" % COMMENT
)
_COMMENT = re.compile(COMMENT)
# MariaDB passes over what is meant for MySQL since 5.7, but these change what a table does.
_MEANT = re.compile(rb"(?i)\s*(?:INVISIBLE|NOT ENFORCED)\s*\*/")
_OLDEST_MEMBER = 101199


def unescaped(text: bytes) -> bytes:
    """Of the same length, with no quote that a backslash escapes."""
    if b"\\" not in text:
        return text
    return text.replace(b"\\\\", b"__").replace(b"\\'", b"__").replace(b'\\"', b"__")


def unquoted(name: bytes) -> str:
    if name[:1] in (b"`", b'"', b"'"):
        name = name[1:-1].replace(name[:1] * 2, name[:1])
    try:
        return name.decode()
    except UnicodeError:
        return name.decode("cp1252", "replace")


@dataclass(frozen=True)
class Code:
    text: bytes
    # Of the same length: in upper case, with underscores between quotes and blanks for comments.
    mask: bytes

    @classmethod
    def of(cls, text: bytes, backslashes: bool = True, comments: bool = False) -> Code:
        """What MariaDB executes of /*! */ is unwrapped."""
        plain, pieces, at, wrapped = unescaped(text) if backslashes else text, [], 0, False
        while found := _TOKEN.search(plain, at):
            pieces.append(cls(text[at : found.start()], text[at : found.start()].upper()))
            at = found.end()
            if found["quoted"]:
                quote = found[0][:1]
                pieces.append(cls(text[found.start() : at], quote + b"_" * (len(found[0]) - 2) + quote))
            elif found["close"]:
                pieces.append(cls(b" ", b" ") if wrapped else cls(b"*/", b"*/"))
                wrapped = False
            elif found["open"] and (_executed(found) or (not comments and _MEANT.match(plain, at))):
                pieces.append(cls(b" ", b" "))
                wrapped = True
            else:
                at = (_COMMENT.match(plain, found.start()) or found).end()
                kept = text[found.start() : at] if comments else b" " + b"\n" * text.count(b"\n", found.start(), at)
                pieces.append(cls(kept, b" " * len(kept)))
        return cls.joined([*pieces, cls(text[at:], text[at:].upper())]).strip()

    @classmethod
    def joined(cls, pieces: Iterable[Code], between: bytes = b"") -> Code:
        found = list(pieces)
        return cls(between.join(one.text for one in found), between.join(one.mask for one in found))

    def __getitem__(self, part: slice) -> Code:
        return Code(self.text[part], self.mask[part])

    def strip(self) -> Code:
        """A comment at the end stays."""
        return self[len(self.mask) - len(self.mask.lstrip()) : len(self.text.rstrip())]

    def match(self, pattern: bytes) -> Found | None:
        found = re.compile(rb"\s*(?:%s)" % pattern, re.S).match(self.mask)
        return Found(self, found) if found else None

    def finditer(self, pattern: bytes) -> Iterator[Found]:
        return (Found(self, one) for one in re.finditer(pattern, self.mask, re.S))

    def search(self, pattern: bytes) -> Found | None:
        return next(self.finditer(pattern), None)

    def sub(self, pattern: bytes, new: bytes | Callable[[Found], bytes | None]) -> Code:
        """Where a function returns None, the text stays."""
        pieces, at = [], 0
        for found in self.finditer(pattern):
            if (text := new if isinstance(new, bytes) else new(found)) is not None:
                pieces += [self[at : found.start], Code(text, text.upper())]
                at = found.end
        return Code.joined([*pieces, self[at:]])

    def outside(self) -> Code:
        """The same text, in which patterns do not find what stands in parentheses."""
        mask, depth, opened = bytearray(self.mask), 0, 0
        for found in re.finditer(rb"[()]", self.mask):
            if found[0] == b"(":
                opened = opened if depth else found.end()
                depth += 1
            elif not (depth := depth - 1):
                mask[opened : found.start()] = b"~" * (found.start() - opened)
        return Code(self.text, bytes(mask))

    def split(self) -> list[Code]:
        """At its commas."""
        commas = [one.start for one in self.outside().finditer(b",")]
        return [self[after + 1 : end] for after, end in zip([-1, *commas], [*commas, len(self.text)])]

    def parentheses(self) -> tuple[Code, Code, Code]:
        """What is before, in and after the first pair."""
        if found := self.outside().search(rb"\(~*\)"):
            return self[: found.start], self[found.start + 1 : found.end - 1], self[found.end :]
        return self, self[:0], self[:0]

    def names(self) -> list[str]:
        return [one.name() for one in self.finditer(NAME)]


class Found:
    """A match, whose groups are those of the text."""

    def __init__(self, code: Code, match: re.Match[bytes]) -> None:
        self._code, self._match = code, match
        self.start, self.end = match.span()

    def __getitem__(self, group: int | str) -> bytes:
        return self._code.text[slice(*self._match.span(group))]

    def name(self, group: int | str = 0) -> str:
        return unquoted(self[group])

    def word(self, group: int | str = 0) -> str:
        return " ".join(self.name(group).upper().split())

    def since(self, group: int | str) -> Code:
        return self._code[self._match.start(group) :]

    @property
    def rest(self) -> Code:
        return self._code[self.end :]


def _executed(opening: re.Match[bytes]) -> bool:
    version = int(opening["version"] or 0)
    return version <= _OLDEST_MEMBER and bool(opening["ours"] or not 50700 <= version <= 99999)
