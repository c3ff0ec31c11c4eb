# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Tables and sequences as InnoDB and Galera take them, with their keys before their rows."""

from __future__ import annotations

from ..layout import WITHOUT_ROWS
from ..sql import GaleraError, identifier
from .code import NAME, QUOTED, Code, Found, unquoted
from .notes import Notes
from .summary import Statements

_ENGINE = rb"\b(?:(?:STORAGE\s+)?ENGINE\b\s*(?:=\s*)?|TYPE\s*=\s*)(\w+|%s)" % QUOTED
# Of other engines, of MySQL, and of the former host's disks.
_FOREIGN = (
    rb" ?(?:\bROW_FORMAT\s*=?\s*(?:FIXED|PAGE|TOKUDB_\w+)|\bUNION\s*=\s*\([^)]*\)|\bSTORAGE\s+(?:DISK|MEMORY)"
    rb"|\b(?:PAGE_CHECKSUM|TRANSACTIONAL|INSERT_METHOD|COMPRESSION|AUTOEXTEND_SIZE|SECONDARY_ENGINE|\w*ENGINE_ATTRIBUTE"
    rb"|TABLESPACE|(?:DATA|INDEX)\s+DIRECTORY)\b\s*=?\s*(?:\w+|%s))" % QUOTED
)
_KEY = (
    rb"(?:CONSTRAINT\b\s*(?P<constraint>%s)??\s*)?"
    rb"\b(?P<kind>PRIMARY|UNIQUE|FOREIGN|FULLTEXT|SPATIAL|KEY|INDEX|CHECK|PERIOD\s+FOR|VECTOR\s+(?:KEY|INDEX))\b" % NAME
)
_BINARY = (
    rb"(?:\w*BLOB|(?:VAR)?BINARY|LONG\s+VARBINARY|BIT|VECTOR|GEOM\w+|(?:MULTI)?(?:POINT|LINESTRING|POLYGON))\b"
    rb"|.*\b(?:CHARSET|CHARACTER\s+SET)\s+BINARY\b"
)
# What an empty table takes with the same result.
_OPTION = rb"(?:AUTO_INCREMENT|COMMENT|ENGINE|ROW_FORMAT)\b"
# Galera stops all writes while a table is altered. For one of this size that is a moment.
_SMALL = 8 * 2**20


def _code(text: str) -> Code:
    return Code.of(text.encode(), backslashes=False)


class Table:
    def __init__(self, quoted: bytes, notes: Notes, exact: bool) -> None:
        self.quoted, self._notes, self._exact = quoted, notes, exact
        self.converted = False
        # Those that an INSERT without names fills, those that hold bytes, and the one that ends a versioned row.
        self.columns: list[str] = []
        self.binary: set[str] = set()
        self.row_end = "row_end"
        # The bytes of its rows so far, and whether more than INSERT has touched them.
        self.size, self.changed = 0, False
        # Those before its rows.
        self.steps: list[Statements] = []
        self._keys: list[list[str]] = []
        self._counter = ""
        self._all_binary = False

    @property
    def name(self) -> str:
        return unquoted(self.quoted)

    def holds_bytes(self, column: str) -> bool:
        return self._all_binary or column in self.binary

    @property
    def may_hold_bytes(self) -> bool:
        return self._all_binary or bool(self.binary) or not self.columns

    def create(self, line: int, body: Code) -> bytes:
        """``body`` is what follows the name."""
        if not body.match(rb"\((?!\s*(?:LIKE|SELECT)\b)"):
            return self._options(line, body).text
        before, inside, after = body.parentheses()
        after = self._options(line, after)
        self._all_binary = bool(after.search(rb"\b(?:CHARSET|CHARACTER\s+SET)\s*=?\s*BINARY\b"))
        items = [new for one in inside.split() if (new := self._item(line, one))]
        items += self._counter_key()
        if after.search(rb"\bSYSTEM\s+VERSIONING\b") and not self._exact:
            self._notes.add("with system versioning, whose history only mariadb-dump --dump-history keeps", self.name)
        return b"%s(%s)%s" % (before.text, Code.joined(items, b",").text, after.text)

    def sequence(self, line: int, body: Code) -> bytes:
        """Galera takes a cache only where each member counts in its own steps."""
        body = self._options(line, body)
        if body.search(rb"\bNOCACHE\b|\b(?:INCREMENT\s*(?:BY|=)?|CACHE\s*=?)\s*0\b"):
            return body.text
        self._notes.add("sequences that lose their cache, as Galera demands", self.name)
        return b" NOCACHE" + body.sub(rb"\bCACHE\s*=?\s*\d+", b"").text

    def alter(self, line: int, clauses: list[Code], ignore: bool) -> list[bytes]:
        """Return what stays in its place. Keys and counters go before the rows."""
        clauses = [new for one in clauses if (new := self._clause(line, one))]
        clauses += [Code.joined([_code("ADD"), one], b" ") for one in self._counter_key()]
        foreign = [one for one in clauses if (key := one.match(rb"ADD\s*" + _KEY)) and key.word("kind") == "FOREIGN"]
        others = [one for one in clauses if one not in foreign]
        if self.size and not ignore and not self.changed and all(map(_is_movable, others)):
            # A foreign key itself needs the other table's key, and takes no time while nothing is checked.
            others += [key for one in foreign for key in self._key_for(one)]
            self.steps[-1].texts += [one.replace(b"\r", b" ").replace(b"\n", b" ") for one in self._altered(others)]
            return self._altered(foreign)
        if self.size > _SMALL and others:
            raise GaleraError(
                f"Line {line} alters {self.name} when it has its rows, which would stop all writes of the cluster"
                " meanwhile. Move that statement before the rows, or load the dump elsewhere and dump it again."
            )
        self.changed |= bool(self.size and others)
        return self._altered(clauses, b"ALTER IGNORE" if ignore else b"ALTER")

    def _altered(self, clauses: list[Code], verb: bytes = b"ALTER") -> list[bytes]:
        return [b"%s TABLE %s %s" % (verb, self.quoted, Code.joined(clauses, b",").strip().text)] if clauses else []

    def _clause(self, line: int, clause: Code) -> Code | None:
        if clause.match(rb"(?:DIS|EN)ABLE\s+KEYS\b|(?:ALGORITHM|LOCK)\b"):
            return None
        verb = clause.match(rb"(?:ADD|MODIFY|CHANGE(?:\s+COLUMN\b)?\s*%s)(?:\s+COLUMN\b)?" % NAME)
        if verb and not verb.rest.match(rb"\(|PARTITION\b|SYSTEM\b"):
            item = self._item(line, verb.rest)
            return Code.joined([clause[: verb.end], item]) if item else None
        clause = clause if clause.match(rb"(?:DROP|ALTER|RENAME)\b") else self._options(line, clause)
        return clause if clause.mask.strip() else None

    def _options(self, line: int, options: Code) -> Code:
        def engine(found: Found) -> bytes:
            if (name := found.word(1)) in WITHOUT_ROWS:
                if not self._exact:
                    raise GaleraError(
                        f"Line {line}: {self.name} has the engine {name}, whose rows are in no dump, and cannot become"
                        " InnoDB. Leave that table out, or replace it with a view."
                    )
                self._notes.add(f"empty, since the engine {name} has no rows of its own", self.name)
            self.converted |= name != "INNODB"
            return b"ENGINE=InnoDB"

        def encryption(found: Found) -> bytes:
            if found.word(1) == "Y":
                self._notes.add("no longer encrypted on disk", self.name)
            return b""

        query = options.search(rb"\bSELECT\b")
        end = query.start if query else len(options.text)
        new = options[:end].sub(_ENGINE, engine).sub(_FOREIGN, b"").sub(rb" ?\bENCRYPTION\s*=?\s*('_')", encryption)
        if self.converted:
            # They meant something else, and would limit the length of keys.
            new = new.sub(rb" ?\b(?:ROW_FORMAT|KEY_BLOCK_SIZE)\s*=?\s*\w+", b"")
        return Code.joined([new, options[end:]])

    def _item(self, line: int, item: Code) -> Code | None:
        if key := item.match(_KEY):
            return self._key(line, item, key.word("kind"))
        column = item.match(rb"(%s)\s*" % NAME)
        return Code.joined([item[: column.end], self._column(column.name(1).lower(), column.rest)]) if column else item

    def _key(self, line: int, item: Code, kind: str) -> Code | None:
        if kind == "CHECK":
            if not item.search(rb"\bNOT\s+ENFORCED\s*\Z"):
                return item.sub(rb"\bENFORCED\s*\Z", b"")
            self._notes.add("checks that were not enforced are left out", self.name)
            return None
        before, inside, after = item.parentheses()
        if any(one.match(rb"\(") for one in inside.split()):
            if kind == "UNIQUE":
                raise GaleraError(
                    f"Line {line}: {self.name} has a unique index on an expression (a functional index), which MariaDB"
                    " lacks. Put the expression into a generated column, and the index on that."
                )
            self._notes.add("indexes on expressions, which MariaDB lacks, are left out", self.name)
            return None
        if kind in ("PRIMARY", "UNIQUE", "KEY", "INDEX"):
            self._keys.append(_columns(inside))
        if after.search(parser := rb"\bWITH\s+PARSER\b\s*" + NAME):
            self._notes.add("full-text indexes lose their parser, and find only words between blanks", self.name)
        after = after.sub(parser, b"").sub(rb"\bINVISIBLE\b", b"" if kind == "UNIQUE" else b"IGNORED")
        return Code.joined([item[: len(before.text) + len(inside.text) + 2], after])

    def _column(self, name: str, code: Code) -> Code:
        code = code.sub(rb"\AGEOMCOLLECTION\b", b"geometrycollection").sub(rb"\bSRID\s+\d+|\bNOT\s+SECONDARY\b", b"")
        if code.match(_BINARY):
            self.binary.add(name)
        top = code.outside()
        if top.search(rb"\bAS\s+ROW\s+END\b"):
            self.row_end = name
        if top.search(rb"\bAUTO_INCREMENT\b"):
            self._counter = name
        if top.search(rb"\b(?:KEY|UNIQUE)\b"):
            self._keys.append([name])
        if top.search(rb"\bAS\s*\("):
            if top.search(rb"\bNOT\s+NULL\b"):
                self._notes.add("generated columns lose NOT NULL, which MariaDB lacks", f"{self.name}.{name}")
            top = top.sub(rb"(?:\bNOT\s+)?\bNULL\b", b"")
        if top.search(rb"\bNOT\s+NULL\b") and not top.search(rb"\b(?:DEFAULT|AUTO_INCREMENT|ROW)\b"):
            # MariaDB hides only a column that needs no value.
            top = top.sub(rb"\bINVISIBLE\b", b"")
        if not top.search(rb"\bINVISIBLE\b") and name not in self.columns:
            self.columns.append(name)
        return top

    def _has_key(self, columns: list[str]) -> bool:
        return any(one[: len(columns)] == columns for one in self._keys)

    def _counter_key(self) -> list[Code]:
        """MyISAM counts within each group of a key's first columns. InnoDB needs a key that begins with the counter."""
        if not self._counter or self._has_key([self._counter]) or not any(self._counter in one for one in self._keys):
            return []
        self._keys.append([self._counter])
        self._notes.add("InnoDB counts through the whole table, where MyISAM counted in groups", self.name)
        return [_code(f"KEY ({identifier(self._counter)})")]

    def _key_for(self, foreign: Code) -> list[Code]:
        """Return the one that MariaDB would build."""
        inside, key = foreign.parentheses()[1], foreign.match(rb"ADD\s*" + _KEY)
        if not key or self._has_key(_columns(inside)):
            return []
        self._keys.append(_columns(inside))
        return [Code.of(b"ADD KEY %s (%s)" % (key["constraint"], inside.text))]


def _columns(key: Code) -> list[str]:
    """The first letters of a column are not the column."""
    return ["" if b"(" in one.mask else "".join(one.names()[:1]).lower() for one in key.split()]


def _is_movable(clause: Code) -> bool:
    if renamed := clause.match(rb"CHANGE(?:\s+COLUMN\b)?\s*(%s)\s*(%s)" % (NAME, NAME)):
        return renamed.name(1) == renamed.name(2) and _is_movable(Code.joined([_code("MODIFY"), renamed.rest], b" "))
    return bool(clause.match(rb"ADD\s*%s|%s|MODIFY\b(?!.*\b(?:FIRST|AFTER)\b).*\bAUTO_INCREMENT\b" % (_KEY, _OPTION)))
