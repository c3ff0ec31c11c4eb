# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether a dump's text is in the encoding that it names."""

from __future__ import annotations

from ..sql import GaleraError
from . import encodings, rows
from .code import Code
from .notes import Notes
from .splitting import Piece
from .tables import Table

# Telling a table's text from its bytes is slow. Beyond this much, the server's warnings do it.
_EXAMINED = 4 * 2**20


class Characters:
    """It is shown what is not ASCII. Its verdict waits for the end, since a console's doing can be undone."""

    def __init__(self, text: encodings.Text, notes: Notes) -> None:
        self._text, self._notes = text, notes
        self._console = encodings.Console()
        self._examined: dict[str, int] = {}
        self._damage = ""

    def statement(self, piece: Piece, code: Code, charset: str) -> None:
        if not self._is_right(piece, code.text, charset):
            for one in code.finditer(rb"""(\b_\w+\s*|(?:BLOB|BINARY)\b[^,']*)?('_*'|"_*"|`_*`)|[\x80-\xff]+"""):
                if not one[1] and not encodings.is_utf8(one[0]):
                    raise encodings.not_utf8(piece.line + code.text.count(b"\n", 0, one.start), one[0])

    def rows(self, piece: Piece, at: int, table: Table, columns: list[str], charset: str) -> None:
        """Bytes stand in strings too."""
        right = self._is_right(piece, piece.text, charset)
        if not right and not table.may_hold_bytes:
            raise encodings.not_utf8(piece.line, piece.text)
        examined = self._examined.get(table.name, 0)
        if (right and not (self._text.wide and table.binary)) or examined > _EXAMINED:
            return
        self._examined[table.name] = examined + len(piece.text)
        for number, start, end in rows.values(piece.mask, at):
            value = piece.text[start:end]
            if value.isascii() or number >= len(columns):
                continue
            if table.holds_bytes(columns[number]) or value.lstrip().startswith(b"_"):
                if self._text.wide and not self._damage:
                    self._damage = f"Line {piece.line} has binary data of {table.name}, and the file's encoding is"
            elif not encodings.is_utf8(value):
                raise encodings.not_utf8(piece.line + piece.text.count(b"\n", 0, start), value)

    def _is_right(self, piece: Piece, text: bytes, charset: str) -> bool:
        self._console.see(piece.line, piece.text)
        valid = encodings.is_utf8(text)
        if not charset.startswith("utf8"):
            if valid and self._text.unicode and charset != "binary" and not self._damage:
                self._damage = f"For line {piece.line} the dump names the character set {charset}, but its encoding is"
            elif valid and charset != "binary":
                self._notes.once(
                    f"check the characters: loaded as {charset}, as the dump says, but like UTF-8", piece.line
                )
            return True
        if charset != "utf8mb4" and encodings.has_emoji(text):
            self._notes.once(f"read as utf8mb4, since the character set {charset} would lose characters", piece.line)
        if valid and "\ufffd".encode() in text:
            self._notes.once("the dump has the sign \ufffd, where a character was lost before", piece.line)
        return valid

    def page(self) -> str:
        """Return the code page in which the dump must be read again, if any."""
        page = self._console.page(self._text.wide)
        if self._damage and not page:
            raise GaleraError(f"{self._damage} {self._text.unicode}: it was saved again as text. {encodings.AGAIN}")
        return page
