# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The second pass: what the client gets, each statement in the line that it has in the file."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from ..sql import GaleraError
from . import encodings, packing, qualifiers, rows
from .code import Code
from .splitting import TRANSACTION, Splitter
from .summary import Rows, Summary


def script(path: str, summary: Summary, database: str) -> Iterator[bytes]:
    """It makes tables, sequences and rows, for a client whose current database is this one."""
    file = _File(encodings.Text(packing.blocks(path), summary.page))
    line, width, settings = 1, 0, b""
    for step in summary.steps:
        # The client holds a whole line in memory.
        lines = max(step.line - line, width > 4 * TRANSACTION)
        yield b"\n" * lines + (step.settings + b";" if step.settings != settings else b"")
        line, width, settings = line + lines, 0 if lines else width, step.settings
        if isinstance(step, Rows):
            texts: Iterable[bytes] = _rows(file, step)
        else:
            texts = (_renamed(one, summary, database) + b";" for one in step.texts)
        for text in texts:
            yield text
            lines = text.count(b"\n")
            line, width = line + lines, len(text) - text.rfind(b"\n") if lines else width + len(text)
    yield b"\n"
    file.finish(summary.size)


def _renamed(text: bytes, summary: Summary, database: str) -> bytes:
    if not summary.source or b"." not in text:
        return text
    return qualifiers.renamed(Code.of(text, comments=True), summary.source, database, summary.tables)


def _rows(file: _File, step: Rows) -> Iterator[bytes]:
    if step.several:
        yield b"START TRANSACTION;"
    if step.rewrite:
        yield _rewritten(b"".join([step.before, *file.read(step.start, step.end)]), step)
    else:
        yield step.before
        yield from file.read(step.start, step.end)
    yield step.after + (b";COMMIT;" if step.several else b";")


def _rewritten(text: bytes, step: Rows) -> bytes:
    pieces, at = [], 0
    statements = [(0, text)]
    if step.several:
        statements = [(one.offset, one.text) for one in Splitter([text + b";"], step.backslashes) if one.mask]
    for offset, statement in statements:
        if head := rows.HEAD.match(statement):
            rest = statement[head.end() :]
            rest = rest if step.row_end is None else rows.current(rest, step.row_end)
            pieces += [text[at:offset], rows.plain(head), rest]
            at = offset + len(statement)
    return b"".join(pieces)


class _File:
    """Reads forwards only."""

    def __init__(self, blocks: Iterable[bytes]) -> None:
        self._blocks, self._block, self._offset = iter(blocks), b"", 0

    def read(self, start: int, end: int) -> Iterator[bytes]:
        while start < end:
            while start >= self._offset + len(self._block):
                self._offset += len(self._block)
                if (block := next(self._blocks, None)) is None:
                    raise _changed()
                self._block = block
            yield (text := self._block[start - self._offset : end - self._offset])
            start += len(text)

    def finish(self, size: int) -> None:
        if self._offset + len(self._block) + sum(map(len, self._blocks)) != size:
            raise _changed()


def _changed() -> GaleraError:
    return GaleraError("The dump has changed while it was read. Wait until it is written, and import it again.")
