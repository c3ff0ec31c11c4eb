# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Views, triggers, routines and events, which are created after all tables and rows."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field

from . import qualifiers
from .code import NAME, QUALIFIED, Code, Found

KIND = rb"(?P<kind>VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|PACKAGE(?:\s+BODY)?)\b"
_ACCOUNT = rb"(?P<user>%s|'_*')(?:\s*\(\s*\)|\s*@\s*(?P<host>[\w.%%-]+|%s|'_*'))?" % (NAME, NAME)
CREATE = (
    rb"(?:CREATE\s+(?:OR\s+REPLACE\s+)?|ALTER\s+(?!EVENT|PROCEDURE|FUNCTION))(?P<algorithm>ALGORITHM\s*=\s*\w+\s+)?"
    rb"(?:DEFINER\s*=\s*%s\s*)?(?P<body>(?:SQL\s+SECURITY\s+\w+\s+|AGGREGATE\s+)?%s)\s*(?:IF\s+NOT\s+EXISTS\b\s*)?%s"
    % (_ACCOUNT, KIND, QUALIFIED)
)


@dataclass
class Definition:
    kind: str
    name: str
    line: int
    # User and host. A role has no host.
    definer: tuple[str, str] | None
    settings: dict[str, str]
    # What stands before the definer, and after it.
    algorithm: bytes = field(repr=False)
    body: Code = field(repr=False)
    # A trigger's.
    table: str = ""
    # The dump's name for its database, and all that it has there.
    source: str = ""
    objects: Collection[str] = field(default=(), repr=False)

    @classmethod
    def of(cls, line: int, head: Found, settings: dict[str, str]) -> Definition:
        named = head["user"] and not head["user"].upper().startswith((b"CURRENT_USER", b"CURRENT_ROLE"))
        definer = (head.name("user"), head.name("host")) if named else None
        kind, algorithm = head.word("kind"), head.since("algorithm").mask[: len(head["algorithm"])]
        on = head.rest.search(rb"\bON\b\s*" + QUALIFIED) if kind == "TRIGGER" else None
        table = on.name("name") if on else ""
        return cls(kind, head.name("name"), line, definer, settings, algorithm, head.since("body"), table)

    def statement(self, database: str, definer: str) -> bytes:
        """It has no delimiter, and may end in a comment. ``definer`` is quoted, or empty."""
        clause = f"DEFINER={definer}".encode() if definer else b""
        body = qualifiers.renamed(self.body, self.source, database, self.objects)
        return b" ".join(filter(None, (b"CREATE", self.algorithm.strip(), clause, body)))
