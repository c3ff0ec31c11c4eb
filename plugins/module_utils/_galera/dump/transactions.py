# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Plans the rows: small statements share a transaction, and the parts of a large one each have their own."""

from __future__ import annotations

import re

from . import rows
from .code import unquoted
from .schema import Schema
from .session import Session
from .splitting import TRANSACTION, Piece
from .summary import Rows


class Insert:
    """What holds for all statements with this head."""

    def __init__(self, line: int, head: re.Match[bytes], schema: Schema, session: Session) -> None:
        # A match holds its whole statement, which may be large.
        self.head = rows.HEAD.match(head[0]) or head
        self.name = unquoted(head["name"])
        self.table = schema.table(line, unquoted(head["database"] or b""), self.name)
        self.columns = rows.columns(head) or self.table.columns
        versioned = session.history and self.table.row_end in self.columns
        self.row_end = self.columns.index(self.table.row_end) if versioned else None
        self.rewrite = versioned or not rows.is_plain(head)


class Transactions:
    def __init__(self, schema: Schema, session: Session) -> None:
        self._schema, self._session = schema, session
        # If the latest statement was one: its head, and its steps.
        self._insert: Insert | None = None
        self._parts: list[Rows] = []

    def add(self, piece: Piece) -> Insert | None:
        """Return None for what is no INSERT with VALUES."""
        before = self._insert
        if not (before and (piece.continued or piece.text.startswith(before.head[0]))):
            head = rows.HEAD.match(piece.text)
            self._insert = Insert(piece.line, head, self._schema, self._session) if head else None
        if not (insert := self._insert):
            return None
        insert.table.size += len(piece.text)
        end = piece.offset + len(piece.text)
        if before and piece.adjacent and before.row_end == insert.row_end:
            last = self._parts[-1]
            if end - last.start <= TRANSACTION:
                last.end, last.several, last.rewrite = end, True, last.rewrite or insert.rewrite
                return insert
        settings, backslashes = self._session.statement(), self._session.backslashes
        step = Rows(piece.line, settings, piece.offset, end, backslashes, insert.rewrite, insert.row_end)
        self._schema.steps.append(step)
        if not piece.continued:
            self._parts = [step]
            return insert
        step.before = insert.head[0]
        if after := rows.upsert(piece.text, backslashes):
            for part in self._parts:
                part.after = after
        self._parts.append(step)
        return insert
