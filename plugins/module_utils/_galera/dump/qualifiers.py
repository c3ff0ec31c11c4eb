# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Where a statement names a database. A table or an alias may be called like it."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass

from ..sql import identifier
from .code import NAME, Code, Found, unquoted

_TOKEN = rb"@*(?P<first>%s)(?P<more>(?:\s*\.\s*(?:%s|\*))*)|'_*'|\S" % (NAME, NAME)
_BEFORE_TABLES = ("FROM", "JOIN", "STRAIGHT_JOIN", "UPDATE", "USING")
_AFTER_TABLES = ("SELECT", "WHERE", "SET", "GROUP", "ORDER", "HAVING", "LIMIT", "INTO", ";")
_BEFORE_OBJECT = (
    *("INTO", "INSERT", "REPLACE", "IGNORE", "TABLE", "TRUNCATE", "REFERENCES", "CALL", "EXISTS", "FOR"),
    *("VIEW", "TRIGGER", "PROCEDURE", "FUNCTION", "EVENT", "PACKAGE", "BODY", "SEQUENCE"),
)
_OF_SEQUENCES = ("NEXTVAL", "LASTVAL", "SETVAL")


@dataclass
class Name:
    found: Found
    parts: list[str]
    # Here stands a table or another object, and no column.
    is_object: bool


def _names(code: Code) -> Iterator[Name]:
    # For each pair of parentheses, whether it is in a list of tables.
    lists, expected, last, trigger = [False], False, "", False
    for token in code.finditer(_TOKEN):
        word = token[0].decode("latin1").upper()
        if token["first"] and not word.startswith("@"):
            parts = [token.name("first"), *map(unquoted, re.findall(NAME + rb"|\*", token["more"]))]
            yield Name(token, parts, expected or code.mask.startswith(b"(", token.end))
        trigger |= word == "TRIGGER"
        if word == "(":
            lists.append(expected and lists[-1])
            expected = lists[-1] or last in _OF_SEQUENCES
        elif word == ")":
            lists, expected = lists[:-1] or [False], False
        elif word in _BEFORE_TABLES:
            lists[-1] = expected = last != "KEY"
        elif word == "ON" and trigger:
            expected, trigger = True, False
        else:
            lists[-1] &= word not in _AFTER_TABLES
            expected = word in _BEFORE_OBJECT or (word == "," and lists[-1])
        last = word


def databases(code: Code, objects: Collection[str]) -> set[str]:
    """Return those in which it looks for one of these."""
    return {one.parts[0] for one in _names(code) if one.is_object and len(one.parts) == 2 and one.parts[1] in objects}


def renamed(code: Code, source: str, database: str, objects: Collection[str]) -> bytes:
    if source in ("", database):
        return code.text
    names = list(_names(code))
    ambiguous = any(source in (one.parts[1:] or one.parts) for one in names)
    pieces, at = [], 0
    for one in names:
        if one.parts[0] != source or len(one.parts) == 1:
            continue
        if len(one.parts) > 2 or not ambiguous or (one.is_object and one.parts[1] in objects):
            pieces += [code.text[at : one.found.start], identifier(database).encode()]
            at = one.found.start + len(one.found["first"])
    return b"".join([*pieces, code.text[at:]])
