# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Follows a dump's SET. None reaches the server as it is: other members would not get most of them."""

from __future__ import annotations

import re

from ..sql import GaleraError
from .code import NAME, QUOTED, Code
from .notes import Notes

_MODES = frozenset(
    """ALLOW_INVALID_DATES ANSI ANSI_QUOTES DB2 EMPTY_STRING_IS_NULL ERROR_FOR_DIVISION_BY_ZERO HIGH_NOT_PRECEDENCE
    IGNORE_BAD_TABLE_OPTIONS IGNORE_SPACE MAXDB MSSQL MYSQL323 MYSQL40 NO_AUTO_CREATE_USER NO_AUTO_VALUE_ON_ZERO
    NO_BACKSLASH_ESCAPES NO_DIR_IN_CREATE NO_ENGINE_SUBSTITUTION NO_FIELD_OPTIONS NO_KEY_OPTIONS NO_TABLE_OPTIONS
    NO_UNSIGNED_SUBTRACTION NO_ZERO_DATE NO_ZERO_IN_DATE ONLY_FULL_GROUP_BY ORACLE PAD_CHAR_TO_FULL_LENGTH
    PIPES_AS_CONCAT POSTGRESQL REAL_AS_FLOAT SIMULTANEOUS_ASSIGNMENT STRICT_ALL_TABLES STRICT_TRANS_TABLES
    TIME_ROUND_FRACTIONAL TRADITIONAL""".split()  # noqa: SIM905
)
_DEFAULT_MODE = "STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION"
_OF_DEFINITIONS = ("sql_mode", "character_set_client", "collation_connection", "time_zone")
_HISTORY, _CHECKS = "system_versioning_insert_history", "check_constraint_checks"
_FOLLOWED = (*_OF_DEFINITIONS, "foreign_key_checks", _HISTORY, _CHECKS)
# What dumps set as a matter of course.
_USUAL = re.compile(r"autocommit|unique_checks|sql_notes|note_verbosity|sql_log_bin|gtid_\w+|character_set_\w+")
_COLLATIONS = {"latin1": "latin1_swedish_ci", **{one: f"{one}_general_ci" for one in ("utf8", "utf8mb3", "utf8mb4")}}
_VARIABLE = (
    rb"(?P<user>@(?!@))?(?:@@)?(?:(?P<scope>GLOBAL|PERSIST\w*|SESSION|LOCAL)(?:\s+|\.))?(?P<name>%s|'_*')" % NAME
)
_OFF = ("0", "off", "false")


class Session:
    def __init__(self, notes: Notes, exact: bool) -> None:
        """A backup may hold rows that were written without their CHECK."""
        self._notes = notes
        # What is missing, or None, is as the server has it.
        self.values: dict[str, str | None] = {_CHECKS: "0"} if exact else {}
        self._saved: dict[str, str | None] = {}

    @property
    def charset(self) -> str:
        return (self.values.get("character_set_client") or "utf8mb4").lower()

    @property
    def backslashes(self) -> bool:
        return "NO_BACKSLASH_ESCAPES" not in (self.values.get("sql_mode") or "")

    @property
    def history(self) -> bool:
        return self._is_on(_HISTORY, False)

    def _is_on(self, name: str, default: bool) -> bool:
        value = self.values.get(name)
        return default if value is None else value.lower() not in _OFF

    def of_definition(self) -> dict[str, str]:
        return {name: value for name in _OF_DEFINITIONS if (value := self.values.get(name)) is not None}

    def statement(self, cascade: bool = False) -> bytes:
        """Tables come in any order, and an id of 0 or a 31 February stays. Only what changes rows needs ``cascade``."""
        mode, zone = self.values.get("sql_mode"), self.values.get("time_zone")
        charset = "utf8mb4" if self.charset.startswith("utf8") else self.charset
        settings = {
            "character_set_client": f"'{charset}'",
            "character_set_connection": f"'{charset}'",
            "sql_mode": "CONCAT({}, ',NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES')".format(
                "@@GLOBAL.sql_mode" if mode is None else f"'{mode}'"
            ),
            "time_zone": "DEFAULT" if zone is None else f"'{zone}'",
            "foreign_key_checks": int(cascade and self._is_on("foreign_key_checks", True)),
            _CHECKS: int(self._is_on(_CHECKS, True)),
            _HISTORY: int(self.history),
        }
        return ("SET " + ", ".join(f"{name} = {value}" for name, value in settings.items())).encode()

    def set(self, line: int, assignments: Code) -> list[bytes]:
        """Return the statements that set variables of the dump's own."""
        own, scope = [], ""
        for one in assignments.split():
            if names := one.match(rb"(?:NAMES|CHARSET|(?:CHAR|CHARACTER)\s+SET)\b\s*(\S+)(?:\s+COLLATE\s*(\S+))?"):
                charset = None if names.word(1) == "DEFAULT" else names.name(1).lower()
                self._assign(line, "character_set_client", charset)
                self._assign(line, "collation_connection", names.name(2) or _COLLATIONS.get(charset or ""))
            elif not (found := one.match(_VARIABLE + rb"\s*:?=")):
                self._notes.add("settings that were left out", one.strip().mask.split(b" ")[0].decode("latin1").lower())
            elif found["user"]:
                own += self._save(found.name("name").lower(), one, found.rest)
            else:
                name, at_signs = found.name("name").lower(), b"@@" in found[0]
                # The word holds for those after it too.
                scope = scope if at_signs else found.word("scope") or scope
                if name in _FOLLOWED and (found.word("scope") if at_signs else scope) in ("", "SESSION", "LOCAL"):
                    self._follow(line, name, found.rest)
                elif not _USUAL.fullmatch(name):
                    self._notes.add("settings that were left out", name)
        return own

    def _save(self, name: str, assignment: Code, expression: Code) -> list[bytes]:
        try:
            self._saved[name] = self._value(expression)
        except ValueError:
            self._saved.pop(name, None)
        return [] if b"@@" in expression.mask else [b"SET " + assignment.strip().text]

    def _follow(self, line: int, name: str, expression: Code) -> None:
        try:
            value = self._value(expression)
        except ValueError:
            value = "?" if name in _OF_DEFINITIONS else None
        self._assign(line, name, value)

    def _assign(self, line: int, name: str, value: str | None) -> None:
        if value and not re.fullmatch(r"[\w,:+/ -]+", value):
            raise GaleraError(f"Line {line} sets {name} in a way that cannot be followed. Write its value there.")
        if value and name == "sql_mode":
            value = ",".join(one for one in map(str.strip, value.upper().split(",")) if one in _MODES)
        self.values[name] = value

    def _value(self, expression: Code) -> str | None:
        if found := expression.match(rb"(?:SELECT\b\s*)?(\w*)\s*\("):
            return self._call(found.word(1), expression.parentheses()[1].split())
        if expression.match(rb"(?:DEFAULT|NULL)\s*\Z"):
            return None
        if found := expression.match(rb"(?:SELECT\b\s*)?(?=@)%s\s*\Z" % _VARIABLE):
            known = self._saved if found["user"] else {} if found.word("scope") == "GLOBAL" else self.values
            return known.get(found.name("name").lower())
        if found := expression.match(rb"(?:_\w+\s*)?(%s|\w+)\s*\Z" % QUOTED):
            return found.name(1)
        raise ValueError

    def _call(self, function: str, arguments: list[Code]) -> str | None:
        values = [self._value(one) for one in arguments]
        if function in ("", "IFNULL", "COALESCE"):
            return values[0]
        texts = [_DEFAULT_MODE if one is None else one for one in values]
        if function == "CONCAT":
            return "".join(texts)
        if function == "REPLACE" and len(texts) == 3:
            return texts[0].replace(texts[1], texts[2])
        raise ValueError
