# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The first pass: reads all of a dump, and plans the second."""

from __future__ import annotations

import json
import re
from collections import Counter
from dataclasses import replace

from ..layout import CHECKSUM_MARK
from ..sql import GaleraError
from . import definitions, dialect, encodings, endings, packing
from .characters import Characters
from .code import Code
from .definitions import Definition
from .notes import Notes
from .schema import Schema
from .session import Session
from .splitting import Piece, Splitter, Unended
from .summary import Statements, Summary
from .transactions import Insert, Transactions

# Transactions, locks, upkeep, replication, and Percona's questions about RocksDB.
_NEEDLESS = (
    rb"\Z|(?:START\s+TRANSACTION|BEGIN(?:\s+WORK)?\s*\Z|COMMIT|(?:UN)?LOCK\s+TABLES?|FLUSH|SHOW|DESC|DESCRIBE"
    rb"|(?:ANALYZE|OPTIMIZE|CHECK|REPAIR)\s+(?:\w+\s+)?TABLES?|CHANGE\s+(?:MASTER|REPLICATION)"
    rb"|(?:START|STOP|RESET)\s+(?:ALL\s+)?(?:SLAVE|REPLICA|MASTER)S?|SELECT(?!.*(?:\bSETVAL\b|\bINTO\b|:=))"
    rb"|PREPARE\s+S\s+FROM\s+@\w+BULK_LOAD|EXECUTE\s+S\s*\Z|DEALLOCATE)\b"
)
_ACCOUNTS = rb"(?:GRANT|REVOKE|(?:CREATE(?:\s+OR\s+REPLACE)?|ALTER|DROP)\s+(?:USER|ROLE)|SET\s+(?:PASSWORD|DEFAULT))\b"
# The statement after it would be left out with it.
_RUNS_ON = (
    rb"(?:SET(?!\s+STATEMENT)|USE|DROP|(?:UN)?LOCK|START|COMMIT|SELECT|CREATE\s+(?:DATABASE|SCHEMA))\b"
    rb".*\b(?:CREATE\s+TABLE|INSERT\s+INTO)\b"
)
_CHANGES = rb"(?:INSERT|REPLACE|UPDATE|DELETE|TRUNCATE|DO|SELECT|ALTER\s+SEQUENCE)\b"
_FORMS = "a dump in SQL, plain or as gz, bz2, xz, zst or zip"


def survey(path: str, exact: bool = False) -> Summary:
    """``exact`` is for a backup of ours: nothing is guessed or repaired, and it may be of an empty database."""
    summary = _Survey(path, exact).run()
    if page := summary.page:
        summary = _Survey(path, exact, page).run()
        summary.notes.insert(0, f"characters repaired: a console had read the dump in the encoding {page}")
    return summary


class _Survey:
    def __init__(self, path: str, exact: bool, page: str = "") -> None:
        self._exact, self._notes, self._endings = exact, Notes(), endings.Endings()
        self._page, text = page, encodings.Text(packing.blocks(path), page)
        self._splitter, self._characters = Splitter(text), Characters(text, self._notes)
        self._schema, self._session = Schema(self._notes, exact), Session(self._notes, exact)
        self._counts: Counter[str] = Counter()
        self._checksums: dict[str, tuple[int, int]] = {}
        self._transactions = Transactions(self._schema, self._session)

    def run(self) -> Summary:
        try:
            for piece in self._splitter:
                if not piece.mask:
                    self._comment(piece)
                elif insert := self._transactions.add(piece):
                    self._rows(piece, insert)
                else:
                    self._statement(piece, Code.of(piece.text, self._session.backslashes))
                    self._splitter.escape(self._session.backslashes)
        except Unended as error:
            if self._schema.tables:
                raise endings.unended(*error.args) from None
            raise GaleraError(
                f"The file creates no table before line {error}, and ends in the middle of what begins there."
                f" Name the whole of {_FORMS}."
            ) from None
        self._endings.check()
        summary = self._schema.summary()
        if not (summary.tables or (self._exact and summary.source)):
            raise GaleraError(f"The file creates no table that stays. Name {_FORMS}.")
        counts = {name: self._counts[name] for name in summary.tables if name in self._counts}
        notes, page = self._notes.lines(), self._page or self._characters.page()
        return replace(
            summary, notes=notes, size=self._splitter.size, rows=counts, checksums=self._checksums, page=page
        )

    def _comment(self, piece: Piece) -> None:
        self._endings.see(piece.line, piece.text)
        self._schema.comment(piece.text)
        if self._exact and piece.text.startswith(CHECKSUM_MARK):
            table, rows, total = json.loads(piece.text.removeprefix(CHECKSUM_MARK))
            self._checksums[table] = rows, total

    def _rows(self, piece: Piece, insert: Insert) -> None:
        at = 0 if piece.continued else insert.head.end()
        if self._exact:
            # A backup ends a line after each row, and nowhere within one.
            self._counts[insert.name] += piece.text.count(b"),\n", at) + 1
        elif not piece.text.isascii():
            self._characters.rows(piece, at, insert.table, insert.columns, self._session.charset)

    def _statement(self, piece: Piece, code: Code) -> None:
        self._endings.see(piece.line, code.text)
        if not self._exact and not code.text.isascii() and (self._schema.tables or code.match(rb"CREATE\b")):
            self._characters.statement(piece, code, self._session.charset)
        if code.match(_RUNS_ON):
            raise GaleraError(f"The statement in line {piece.line} lacks its semicolon. Add it.")
        step = Statements(piece.line, self._session.statement(), [])
        if code.match(_ACCOUNTS):
            self._notes.once("users and grants are left out, since the inventory declares them", piece.line)
        elif found := code.match(rb"SET\s+STATEMENT\b(.*?)\bFOR\b"):
            before = dict(self._session.values)
            self._session.set(piece.line, found.since(1)[: len(found[1])])
            self._statement(piece, found.rest)
            self._session.values = before
        elif found := code.match(rb"SET\b"):
            step.texts += self._session.set(piece.line, found.rest)
        elif code.match(definitions.CREATE):
            self._define(piece)
        elif not code.match(_NEEDLESS):
            code = code if self._exact else dialect.converted(code, self._notes)
            if not self._schema.follow(step, code):
                self._change(step, code)
        if step.texts:
            self._schema.steps.append(step)

    def _define(self, piece: Piece) -> None:
        code, settings = Code.of(piece.text, self._session.backslashes, comments=True), self._session.of_definition()
        if not self._exact:
            code = dialect.converted(code, self._notes)
            if "collation_connection" in settings:
                settings["collation_connection"] = dialect.collation(settings["collation_connection"], self._notes)
            if encodings.has_emoji(code.text):
                settings = {name: re.sub(r"^utf8(mb3)?(?=_|$)", "utf8mb4", one) for name, one in settings.items()}
        if head := code.search(definitions.CREATE):
            self._schema.define(Definition.of(piece.line, head, settings), head.name("database"))

    def _change(self, step: Statements, code: Code) -> None:
        if not code.match(_CHANGES):
            raise self._unknown(step.line, code)
        self._schema.touch(code)
        step.settings = self._session.statement(cascade=bool(code.match(rb"UPDATE|DELETE")))
        step.texts.append(code.sub(rb"\A(?:INSERT|REPLACE)\s+DELAYED\b", lambda found: found[0].split()[0]).text)

    def _unknown(self, line: int, code: Code) -> GaleraError:
        if code.match(rb"<|(?:PHP )?(?:FATAL ERROR|WARNING|NOTICE|DEPRECATED|ERROR)\b") and self._schema.tables:
            return GaleraError(f"Line {line} is an error of the program that made the dump. Make it again.")
        if code.match(rb"(?:END|DECLARE|IF|ELSE|RETURN)\b"):
            return GaleraError(
                f"Line {line} is part of a routine or trigger that has no DELIMITER around it. Add that."
            )
        if "\u00a0".encode() in code.mask:
            return GaleraError(
                f"Line {line} has no-break spaces, as text from a web page has. Replace them with blanks."
            )
        word = code.match(rb"(?:(?:CREATE|ALTER|DROP) )?[A-Z]{2,20}\b")
        what = f"begins with {word.word()}, which an import cannot run" if word else "is not SQL"
        if self._schema.tables:
            return GaleraError(f"Line {line} {what}. Delete it, or make the dump again.")
        return GaleraError(
            f"The file creates no table before line {line}, and that {what}. Delete it, or name {_FORMS}."
        )
