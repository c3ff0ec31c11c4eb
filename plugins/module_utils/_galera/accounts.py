# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The statements that bring databases and users to what is declared. None drops a database."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .layout import OWN_DATABASE, ROUTINES
from .sql import GaleraError, account, identifier, literal, pattern, query

# The accounts that we have made. Only these are ever changed or dropped.
RECORD = f"{OWN_DATABASE}.accounts"
_CREATE_RECORD = (
    f"CREATE DATABASE IF NOT EXISTS {OWN_DATABASE}; CREATE TABLE IF NOT EXISTS {RECORD}"
    " (user VARCHAR(128) NOT NULL, host VARCHAR(255) NOT NULL, PRIMARY KEY (user, host))"
    " ENGINE=InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin"
)
_ALL = "ALL PRIVILEGES"
_HASH = re.compile(r"\*[0-9A-F]{40}")
_DEFINED = ("information_schema.views", "information_schema.triggers", ROUTINES, "mysql.event")

Account = tuple[str, str]


class Change(NamedTuple):
    words: str
    statements: str


class Present(NamedTuple):
    """``grants`` has each account's privileges by database, as a grant spells it.

    ``hashes`` are separated by spaces: during a renewal an account has several.
    """

    collations: dict[str, str]
    hashes: dict[Account, str]
    grants: dict[Account, dict[str, list[str]]]
    ours: set[Account] | None
    definers: frozenset[Account] = frozenset()
    locked: frozenset[Account] = frozenset()


def read() -> Present:
    collations = {
        row[0]: row[1] for row in query("SELECT schema_name, default_collation_name FROM information_schema.schemata")
    }
    ways = "JSON_EXTRACT(priv, '$.auth_or', '$.authentication_string')"
    users = query(f"SELECT user, host, {ways} FROM mysql.global_priv")
    hashes = {(user, host): " ".join(_HASH.findall(found)) for user, host, found in users}
    recorded = OWN_DATABASE in collations and query(f"SHOW TABLES FROM {OWN_DATABASE} LIKE 'accounts'")
    ours = {(row[0], row[1]) for row in query(f"SELECT user, host FROM {RECORD}")} if recorded else None
    grants: dict[Account, dict[str, list[str]]] = {one: {} for one in hashes}
    by_name = {account(*one): one for one in (ours or set()) & set(hashes)}
    for (line,) in query("".join(f"SHOW GRANTS FOR {one};" for one in by_name)):
        privileges, on, rest = line.removeprefix("GRANT ").partition(" ON `")
        database, to, grantee = rest.replace("mysql`.`proc` TO ", f"{ROUTINES}`.* TO ").partition("`.* TO ")
        if on and to and grantee in by_name:
            grants[by_name[grantee]][database] = sorted(privileges.split(", "))
    named = {row[0] for row in query(" UNION ".join(f"SELECT BINARY definer FROM {one}" for one in _DEFINED))}
    locked = query("SELECT user, host FROM mysql.global_priv WHERE priv LIKE '%\"account_locked\":true%'")
    definers = frozenset(one for one in hashes if "@".join(one) in named)
    return Present(collations, hashes, grants, ours, definers, frozenset((user, host) for user, host in locked))


def changes(
    present: Present, databases: Sequence[Mapping[str, str]], users: Sequence[Mapping[str, Any]], revoke: bool
) -> list[Change]:
    """Without ``revoke`` nothing is taken away: clients that leave may still be at work."""
    wanted = {(user["name"], host): user for user in users for host in user["hosts"]}
    ours = present.ours or set()
    if foreign := sorted(f"{user}@{host}" for user, host in wanted.keys() & present.hashes.keys() - ours):
        raise GaleraError(
            f"The user {foreign[0]} was made by hand. No user was changed. Drop it, or choose another name."
        )
    found = [Change(f"create the table {RECORD}", _CREATE_RECORD)] if present.ours is None else []
    for database in databases:
        found += _database(present, database["name"], database["collation"])
    for one, user in wanted.items():
        found += _account(present, one, user, revoke)
    for one in sorted(ours - wanted.keys()) if revoke else ():
        found += _removal(present, one)
    return found


def _removal(present: Present, one: Account) -> Iterator[Change]:
    """Views, triggers and routines stop working without their definer, and so do writes to a table with a trigger."""
    said, named = "@".join(one), account(*one)
    if one not in present.definers:
        forget = f"DELETE FROM {RECORD} WHERE user = {literal(one[0])} AND host = {literal(one[1])}"
        yield Change(f"drop the user {said}", f"DROP USER IF EXISTS {named}; {forget}")
    elif one not in present.locked:
        yield Change(f"lock the user {said}, which stays as a definer", f"ALTER USER {named} ACCOUNT LOCK")


def _database(present: Present, name: str, collation: str) -> Iterator[Change]:
    """The server's collation is named, so that every member takes the same."""
    if name not in present.collations:
        named = f" COLLATE {identifier(collation)}" if collation else ""
        yield Change(f"create the database {name}", f"CREATE DATABASE {identifier(name)}{named}")
    elif collation and collation.replace("utf8_", "utf8mb3_") != present.collations[name]:
        statement = f"ALTER DATABASE {identifier(name)} COLLATE {identifier(collation)}"
        yield Change(f"give new tables of {name} the collation {collation}", statement)


def _account(present: Present, one: Account, user: Mapping[str, Any], revoke: bool) -> Iterator[Change]:
    said, named, password = "@".join(one), account(*one), f"IDENTIFIED BY PASSWORD '{user['hash']}'"
    if one not in present.hashes:
        record = f"INSERT IGNORE INTO {RECORD} VALUES ({literal(one[0])}, {literal(one[1])})"
        yield Change(f"create the user {said}", f"{record}; CREATE USER {named} {password}")
    elif user["hash"] not in (present.hashes[one].split() if user.get("renewing") else [present.hashes[one]]):
        yield Change(f"change the password of {said}", f"ALTER USER {named} {password}")
    if one in present.locked:
        yield Change(f"unlock the user {said}", f"ALTER USER {named} ACCOUNT UNLOCK")
    has = present.grants.get(one, {})
    wanted = {pattern(database): privileges for database, privileges in user["grants"].items()}
    for database in dict.fromkeys([*wanted, *has]):
        old, new = set(has.get(database, ())), set(wanted.get(database, ()))
        on = f"ON {ROUTINES}" if database == ROUTINES else f"ON {identifier(database)}.*"
        statements = []
        taken = set() if _ALL in new or not revoke else old - new
        if taken:
            statements.append(f"REVOKE {', '.join(sorted(taken))} {on} FROM {named}")
        if given := new if _ALL in taken else set() if _ALL in old else new - old:
            statements.append(f"GRANT {', '.join(sorted(given))} {on} TO {named}")
        if statements:
            words = f"give {said} {', '.join(sorted(new)) or 'no privileges'} on {database.replace(chr(92), '')}"
            yield Change(words, "; ".join(statements))
