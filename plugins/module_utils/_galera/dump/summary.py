# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a survey has found."""

from __future__ import annotations

from dataclasses import dataclass, field

from .definitions import Definition


@dataclass
class Statements:
    """Converted already. Most steps have one; a table's may get its keys, and a stand-in's loses all."""

    line: int
    settings: bytes
    texts: list[bytes]


@dataclass
class Rows:
    """Bytes of the file that make one transaction."""

    line: int
    settings: bytes
    start: int
    end: int
    backslashes: bool
    # Whether each INSERT gets a plain head, and the column that ends a versioned row.
    rewrite: bool
    row_end: int | None
    several: bool = False
    # For a part of an INSERT that was cut.
    before: bytes = b""
    after: bytes = b""


@dataclass
class Summary:
    # With the sequences.
    tables: list[str] = field(default_factory=list)
    converted: list[str] = field(default_factory=list)
    # For the operator: what was changed or left out.
    notes: list[str] = field(default_factory=list)
    definitions: list[Definition] = field(default_factory=list)
    # The dump's own name for its database.
    source: str = ""
    size: int = 0
    # Counted only in a backup.
    rows: dict[str, int] = field(default_factory=dict)
    # By table, of a backup that has them: its rows and their sum.
    checksums: dict[str, tuple[int, int]] = field(default_factory=dict)
    steps: list[Statements | Rows] = field(default_factory=list, repr=False)
    # The code page in which a console has misread the dump.
    page: str = ""
