# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What editors and shells do to a dump's characters: undone where that is certain, refused elsewhere."""

from __future__ import annotations

import codecs
import re
from collections.abc import Iterable, Iterator
from itertools import chain, islice

from ..sql import GaleraError

_MARKS = {
    codecs.BOM_UTF32_LE: "utf-32-le",
    codecs.BOM_UTF32_BE: "utf-32-be",
    codecs.BOM_UTF16_LE: "utf-16-le",
    codecs.BOM_UTF16_BE: "utf-16-be",
    codecs.BOM_UTF8: "utf-8",
}
_UNMARKED = {rb"(?:[^\0]\0){4}": "utf-16-le", rb"(?:\0[^\0]){4}": "utf-16-be"}
# PowerShell reads what a program prints in the console's code page, and writes the result as Unicode.
_CONSOLES = ("cp437", "cp850", "cp852", "cp857", "cp866", "cp737", "cp775", "cp862", "cp720")
# These lose bytes, and a database may hold such text in earnest.
_OTHER_PAGES = ("cp1252", "cp1250", "cp1251", "cp932", "cp936", "cp949", "cp950")
_NOT_ASCII = re.compile(rb"[\x80-\xff]+")
_SAMPLE = 200
AGAIN = "Make it again with mysqldump --result-file=FILE, and do not save it with an editor."


class Text:
    """A dump's blocks in an encoding that has ASCII's bytes. ``page`` undoes what a console did."""

    def __init__(self, blocks: Iterator[bytes], page: str = "") -> None:
        first = next(blocks, b"")
        mark = next((one for one in _MARKS if first.startswith(one)), b"")
        # Empty unless the file itself says that it is Unicode.
        self.unicode = _MARKS.get(mark) or next((_UNMARKED[x] for x in _UNMARKED if re.match(x, first)), "")
        self.wide = self.unicode not in ("", "utf-8")
        self._blocks: Iterable[bytes] = chain([first[len(mark) :]], blocks)
        if self.wide or page:
            self._blocks = _recoded(self._blocks, self.unicode or "utf-8", page or "utf-8")
        if b"\r" in first and b"\n" not in first:
            self._blocks = (one.replace(b"\r", b"\n") for one in self._blocks)

    def __iter__(self) -> Iterator[bytes]:
        return iter(self._blocks)


def _recoded(blocks: Iterable[bytes], encoding: str, to: str) -> Iterator[bytes]:
    try:
        for text in codecs.iterdecode(blocks, encoding):
            yield text.encode(to)
    except UnicodeError as error:
        raise GaleraError(
            f"The dump cannot be read: its encoding is {encoding}, but not throughout. {AGAIN}"
        ) from error


class Console:
    """Finds the code page in which all of a dump's UTF-8 was misread, so that é became ├⌐."""

    def __init__(self) -> None:
        self._pages = list(_CONSOLES)
        self._sample: set[bytes] = set()
        self._line = 0

    def see(self, line: int, text: bytes) -> None:
        self._line = self._line or line
        if len(self._sample) < _SAMPLE:
            self._sample.update(one[0] for one in islice(_NOT_ASCII.finditer(text), _SAMPLE))
        self._pages = [page for page in self._pages if _undone(text, page)]

    def page(self, wide: bool) -> str:
        """``wide`` is whether the file is UTF-16, which no program that dumps writes by itself."""
        found = {page: tuple(_undone(one, page) for one in self._sample) for page in self._pages}
        found = {page: texts for page, texts in found.items() if any(map(_is_garbled, self._sample, texts))}
        if len(set(found.values())) == 1:
            return next(iter(found))
        if found or (wide and any(map(self._mostly, (*_CONSOLES, *_OTHER_PAGES)))):
            raise GaleraError(
                f"The dump's characters are garbled from line {self._line} on: it was read in another encoding"
                f" than its own, as PowerShell's > does. {AGAIN}"
            )
        return ""

    def _mostly(self, page: str) -> bool:
        return 2 * sum(bool(_undone(one, page)) for one in self._sample) > len(self._sample)


def _undone(text: bytes, page: str) -> str:
    try:
        return text.decode().encode(page).decode()
    except UnicodeError:
        return ""


def _is_garbled(run: bytes, undone: str) -> bool:
    """By chance a short Russian or Czech word is UTF-8 in its code page, and so is the Ã© that databases hold."""
    text = run.decode()
    word = text.isalpha() and (text.islower() or text.istitle() or text.isupper())
    drawn, punctuation = re.search("[\u2500-\u25ff]", text), re.search("[\u2000-\u21ff]", undone)
    return bool(drawn or punctuation or (len(text) > 2 and not word)) and not _undone(run, "cp1252")


def is_utf8(text: bytes) -> bool:
    try:
        text.decode()
    except UnicodeError:
        return False
    return True


def has_emoji(text: bytes) -> bool:
    """Or another character of four bytes, for which MySQL's utf8 has no room."""
    return bool(re.search(rb"\xf0[\x90-\xbf][\x80-\xbf]{2}", text))


def not_utf8(line: int, text: bytes) -> GaleraError:
    """``text`` begins in that line."""
    try:
        text.decode()
    except UnicodeDecodeError as error:
        line += text.count(b"\n", 0, error.start)
    return GaleraError(
        f"Line {line} has a character that is not UTF-8, and the dump names no other encoding. An editor may have saved"
        " it as ANSI. Name the original, or convert it from its code page: iconv -f WINDOWS-1252 -t UTF-8."
    )
