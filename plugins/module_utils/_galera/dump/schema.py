# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a dump creates, alters and drops, and the steps that leave its tables so."""

from __future__ import annotations

import re

from ..sql import GaleraError
from . import qualifiers
from .code import NAME, QUALIFIED, Code, Found
from .definitions import KIND, Definition
from .notes import Notes
from .summary import Rows, Statements, Summary
from .tables import Table

_EXISTS = rb"(?:IF\s+(?:NOT\s+)?EXISTS\b\s*)?"
_CREATE = rb"CREATE\s+(?P<replace>OR\s+REPLACE\s+)?(?:TEMPORARY\s+)?(?P<kind>TABLE|SEQUENCE)\b\s*(?P<unless>%s)%s" % (
    _EXISTS,
    QUALIFIED,
)
_ALTER = rb"ALTER\s+(?:ONLINE\s+)?(?P<ignore>IGNORE\s+)?TABLE\b\s*%s%s" % (_EXISTS, QUALIFIED)
_INDEX = (
    rb"CREATE\s+(?P<kind>UNIQUE\s+|FULLTEXT\s+|SPATIAL\s+)?INDEX\b\s*(?P<index>%s%s\s*(?:USING\s+\w+\s+)?)ON\b\s*%s"
    % (_EXISTS, NAME, QUALIFIED)
)
_DATABASE = (
    rb"(?:(?P<verb>CREATE(?:\s+OR\s+REPLACE)?|DROP|ALTER)\s+(?:DATABASE|SCHEMA)|USE)\b\s*%s"
    rb"(?:(?:DEFAULT|CHARACTER|CHARSET|COLLATE)\s|(?P<name>[\w$\x80-\xff-]+|%s|'_*'))" % (_EXISTS, NAME)
)
# The headers of mysqldump, of WordPress' plugins, of phpMyAdmin in any language, and of Navicat.
_HEADER = re.compile(
    rb"(?:--|#) Host: .*\sDatabase: (.*\S)|(?:--|#) (?:Database: (\w+)\s*$|[^`\n]+: ?`([^`]+)`\s*$)"
    rb"|/\*(?s:.*?)Source (?:Schema|Database) *: *(\S+)"
)


class Schema:
    def __init__(self, notes: Notes, exact: bool) -> None:
        self._notes, self._exact = notes, exact
        self.steps: list[Statements | Rows] = []
        self.tables: dict[str, Table] = {}
        self._dropped: dict[str, list[Statements]] = {}
        self._definitions: dict[tuple[str, str], Definition] = {}
        self._database = self._header = ""

    def comment(self, text: bytes) -> None:
        if not (self._header or self.tables) and (found := _HEADER.match(text)):
            self._header = found[found.lastindex or 0].decode(errors="replace")

    def within(self, database: str) -> None:
        if database and self._database not in ("", database):
            raise GaleraError(f"The dump has the databases {self._database}, {database}. Make a dump of each.")
        self._database = self._database or database

    def table(self, line: int, database: str, name: str) -> Table:
        self.within(database)
        if name not in self.tables:
            raise GaleraError(
                f"Line {line} needs the table {name}, but the file creates no table of that name before."
                " Make a dump with structure and data."
            )
        return self.tables[name]

    def define(self, definition: Definition, database: str) -> None:
        self.within(database)
        if definition.kind == "VIEW":
            # A table has stood in for it, until all was there that it selects from.
            if definition.name in self.tables and not self.tables[definition.name].size:
                self._dropped.setdefault(definition.name, []).extend(self.tables.pop(definition.name).steps)
            for step in self._dropped.pop(definition.name, ()):
                step.texts.clear()
        self._definitions.pop(key := _key(definition.kind, definition.name), None)
        self._definitions[key] = definition

    def follow(self, step: Statements, code: Code) -> bool:
        """Give the step its statements. Return whether this is one that concerns the schema."""
        handlers = {
            _CREATE: self._create,
            _ALTER: self._alter,
            _INDEX: self._index,
            rb"DROP\s+INDEX\b\s*(?P<index>%s%s)\s*ON\b\s*%s" % (_EXISTS, NAME, QUALIFIED): self._drop_index,
            rb"DROP\s+(?:TEMPORARY\s+)?(?P<kind>TABLE|SEQUENCE)S?\b\s*%s" % _EXISTS: self._drop,
            rb"DROP\s+%s\s*%s" % (KIND, _EXISTS): self._undefine,
            rb"RENAME\s+TABLES?\b": self._rename,
            _DATABASE: self._use,
        }
        for pattern, handler in handlers.items():
            if found := code.match(pattern):
                handler(step, found)
                return True
        # Some programs empty each table before its rows.
        emptied = code.match(rb"(?:TRUNCATE(?:\s+TABLE)?|DELETE\s+FROM)\b\s*%s\s*\Z" % QUALIFIED)
        return bool(emptied and emptied.name("name") in self.tables and not self._named(step, emptied).size)

    def touch(self, code: Code) -> None:
        """A statement of another kind may give rows to the tables that it names, and need them as they are."""
        for table in (self.tables[one] for one in code.names() if one in self.tables):
            table.size, table.changed = table.size + 1, True

    def _named(self, step: Statements, found: Found) -> Table:
        return self.table(step.line, found.name("database"), found.name("name"))

    def _create(self, step: Statements, found: Found) -> None:
        self.within(found.name("database"))
        table = Table(found["name"], self._notes, self._exact)
        if found["unless"] and table.name in self.tables:
            return
        if found.rest.outside().search(rb"\b(?:LIKE|SELECT)\b") or found.rest.match(rb"\(\s*(?:LIKE|SELECT)\b"):
            self.touch(found.rest)
        body = (table.create if found.word("kind") == "TABLE" else table.sequence)(step.line, found.rest)
        step.texts.append(b"CREATE %s%s %s%s" % (found["replace"], found["kind"], table.quoted, body))
        table.steps.append(step)
        self.tables[table.name] = table

    def _change(self, step: Statements, table: Table, clauses: list[Code], ignore: bool = False) -> None:
        step.texts += table.alter(step.line, clauses, ignore)
        if not table.size and step.texts:
            table.steps.append(step)

    def _alter(self, step: Statements, found: Found) -> None:
        if found.rest.match(rb"(?:DIS|EN)ABLE\s+KEYS\s*\Z"):
            return
        table, clauses = self._named(step, found), found.rest.split()
        self._change(step, table, clauses, bool(found["ignore"]))
        for clause in clauses:
            if new := clause.match(rb"RENAME\s+(?!COLUMN|INDEX|KEY)(?:TO\b|AS\b)?\s*" + QUALIFIED):
                self._call(table, new)

    def _index(self, step: Statements, found: Found) -> None:
        rest = found.rest.sub(rb"\b(?:ALGORITHM|LOCK)\s*=?\s*\w+", b"").text
        clause = Code.of(b"ADD %sINDEX %s%s" % (found["kind"], found["index"], rest))
        self._change(step, self._named(step, found), [clause])

    def _drop_index(self, step: Statements, found: Found) -> None:
        self._change(step, self._named(step, found), [Code.of(b"DROP INDEX " + found["index"])])

    def _listed(self, names: Code) -> list[Found]:
        listed = [found for one in names.split() if (found := one.match(QUALIFIED))]
        for one in listed:
            self.within(one.name("database"))
        return listed

    def _drop(self, step: Statements, found: Found) -> None:
        for name in (one.name("name") for one in self._listed(found.rest)):
            if table := self.tables.pop(name, None):
                own = Statements(step.line, step.settings, [b"DROP TABLE " + table.quoted])
                self.steps.append(own)
                if not table.size:
                    self._dropped.setdefault(name, []).extend([*table.steps, own])
                self._definitions = {key: one for key, one in self._definitions.items() if one.table != name}

    def _undefine(self, _step: Statements, found: Found) -> None:
        for one in self._listed(found.rest):
            self._definitions.pop(_key(found.word("kind"), one.name("name")), None)

    def _rename(self, step: Statements, found: Found) -> None:
        for pair in found.rest.split():
            old = pair.match(QUALIFIED + rb"\s*TO\b")
            if old and (new := old.rest.match(QUALIFIED)):
                step.texts.append(b"RENAME TABLE %s TO %s" % (old["name"], new["name"]))
                self._call(self._named(step, old), new)

    def _call(self, table: Table, new: Found) -> None:
        self.within(new.name("database"))
        del self.tables[table.name]
        table.quoted, table.changed = new["name"], True
        self.tables[table.name] = table

    def _use(self, step: Statements, found: Found) -> None:
        self.within(found.name("name"))
        if self.tables and found.word("verb") in ("DROP", "CREATE OR REPLACE"):
            raise GaleraError(
                f"Line {step.line} drops all that the dump has made until there. Delete what is before it."
            )

    def summary(self) -> Summary:
        definitions = list(self._definitions.values())
        objects = {*self.tables, *(one.name for one in definitions)}
        source = self._database or self._header or self._guessed(definitions, objects)
        for one in definitions:
            one.source, one.objects = source, objects
            named = rb"(?<![\w.@-])`?%s`?\.`?(\w+)" % re.escape(source.encode())
            strings = b" ".join(text[0] for text in one.body.finditer(rb"'_*'"))
            if source and not self._exact and objects & {name.decode() for name in re.findall(named, strings)}:
                self._notes.add(f"the database {source} is named in a string, which stays as it is", one.name)
        converted = [name for name, one in self.tables.items() if one.converted]
        steps = [one for one in self.steps if isinstance(one, Rows) or one.texts]
        return Summary(list(self.tables), converted, [], definitions, source, steps=steps)

    def _guessed(self, definitions: list[Definition], objects: set[str]) -> str:
        found = {name for one in definitions for name in qualifiers.databases(one.body, objects)}
        if len(found) != 1:
            return ""
        self._notes.add("taken for the dump's own database, since it has the same tables", *found)
        return found.pop()


def _key(kind: str, name: str) -> tuple[str, str]:
    return kind, name if kind in ("VIEW", "TRIGGER") else name.lower()
