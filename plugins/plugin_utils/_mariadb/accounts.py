# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Databases and users, read key by key, and the passwords that nobody has to invent."""

from __future__ import annotations

import hashlib
import hmac
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from ...module_utils._galera.layout import BACKUP_USER, MEMBER_USER, OWN_DATABASE, SYSTEM_DATABASES
from ...module_utils._galera.renewals import Record
from .._fields import Entry, Problems, entries, quote, quote_name

ALL = "ALL PRIVILEGES"
PRIVILEGES = (
    *(ALL, "SELECT", "INSERT", "UPDATE", "DELETE", "CREATE", "DROP", "ALTER", "INDEX", "REFERENCES", "LOCK TABLES"),
    *("CREATE TEMPORARY TABLES", "CREATE VIEW", "SHOW VIEW", "CREATE ROUTINE", "ALTER ROUTINE", "EXECUTE"),
    *("EVENT", "TRIGGER"),
)
_SHORT = {"all": ALL.lower()}
NAME = re.compile(r"[A-Za-z0-9_-]{1,64}")
_RESERVED = (*SYSTEM_DATABASES, OWN_DATABASE, MEMBER_USER, BACKUP_USER, "root", "public", "debian-sys-maint")
_COLLATION = re.compile(r"[A-Za-z0-9]+_\w+|binary", re.ASCII)
_USER_KEYS = ("name", "password", "databases", "privileges", "clients")
# For the keys that other roles have.
_SCHEMA_REMEDIES = {
    **dict.fromkeys(("encoding", "charset", "character_set"), "Write collation: utf8mb4_bin, which tells it too."),
    "state": "Remove it. No database is ever dropped.",
}
_USER_REMEDIES = {
    **dict.fromkeys(("host", "hosts"), "Write clients: [...]."),
    **dict.fromkeys(("priv", "grants", "db"), "Write databases: [...] and privileges: [...]."),
    **dict.fromkeys(("pass", "pwd"), "Write password."),
    "state": "Remove it. A user that is no longer listed is dropped.",
}


@dataclass(frozen=True)
class Schema:
    """Without a collation it has the server's."""

    name: str
    collation: str = ""


@dataclass(frozen=True)
class User:
    name: str
    databases: list[str]
    privileges: list[str]
    password: str = field(repr=False)


def usable(entry: Entry, what: str, name: str, remedy: str = "Choose another name") -> bool:
    """Tell whether a database or a user may have this name, and report it if not."""
    if name.lower() in _RESERVED:
        entry.problem(f"{what} {quote(name)} is the server's own.", f"{remedy}.")
    elif not NAME.fullmatch(name):
        entry.problem(
            f"{what} {quote_name(name)} is no usable name.", f"{remedy}, of up to 64 letters, digits, - and _."
        )
    else:
        return True
    return False


def read_schemas(problems: Problems, variable: str, value: Any) -> dict[str, Schema]:
    """Return them by what a report calls them. A name alone stands for a database."""
    listed = _words(value) if isinstance(value, str) else value
    if isinstance(listed, list):
        listed = [{"name": one} if isinstance(one, str) else one for one in listed]
    found = entries(problems, variable, listed, ("name", "collation"), "{name: shop}", remedies=_SCHEMA_REMEDIES)
    return {
        entry.item: Schema(name, _collation(entry))
        for name, entry in found
        if name and usable(entry, "the database", name)
    }


def _words(text: str) -> list[str]:
    """Of a list as INI files give it."""
    return [word for one in text.strip("[] ").split(",") if (word := one.strip())]


def _collation(entry: Entry) -> str:
    named = entry.get("collation")
    return entry.match("collation", _COLLATION, "a collation", "Write utf8mb4_bin.").lower() if named else ""


def read_users(problems: Problems, variable: str, value: Any) -> Iterator[tuple[Entry, User]]:
    """The key clients is left to the caller: only the topology knows hosts."""
    if isinstance(value, list):
        value = [_without_pieces(problems, f"{variable}[{index}]", one) for index, one in enumerate(value)]
    example = "{name: shop, password: ...}"
    for name, entry in entries(problems, variable, value, _USER_KEYS, example, remedies=_USER_REMEDIES):
        if name and usable(entry, "the user", name):
            privileges = [
                problems.choice(entry.item, "privilege", " ".join(re.split(r"[\s_]+", one)), PRIVILEGES, _SHORT)
                for one in _listed(entry, "privileges", ALL)
            ]
            privileges = [ALL] if ALL in privileges else list(dict.fromkeys(privileges))
            yield entry, User(name, _listed(entry, "databases", name), privileges, _password(entry))


def _without_pieces(problems: Problems, item: str, user: Any) -> Any:
    """In braces YAML takes what follows a comma for a key, also in a password. No message may repeat that."""
    if not isinstance(user, dict):
        return user
    if pieces := [key for key, one in user.items() if one is None and key not in _USER_KEYS]:
        problems.add(item, "has a key without a value.", "Write the password in quotes, and a space after each colon.")
        return {**{key: one for key, one in user.items() if key not in pieces}, "password": "reported"}
    return user


def _listed(entry: Entry, key: str, default: str) -> list[str]:
    value = entry.get(key, default)
    listed = value if isinstance(value, list) else [value]
    if not all(isinstance(one, str) for one in listed):
        entry.problem(f"{key} is not a list of names.", f"Write {key}: [{default}].")
        return []
    found = list(dict.fromkeys(word for one in listed for word in _words(one)))
    if not found:
        entry.problem(f"{key} is empty.", "Name one at least, or remove the user.")
    return found


def _password(entry: Entry) -> str:
    """No message repeats it. A file ends in a line break, which is no part of it."""
    value = entry.get("password")
    if isinstance(value, str) and value.strip():
        return value.rstrip("\r\n")
    # Under another key it is reported.
    if "pass" not in entry and "pwd" not in entry:
        remedy = "Write it in quotes, best encrypted with ansible-vault."
        entry.problem("has no password, or one that is not text.", remedy)
    return ""


def renewals(secrets: Mapping[str, str]) -> Record:
    return Record.parse(secrets.get("renewals", ""))


def derived_password(secrets: Mapping[str, str], user: str) -> str:
    """``secrets`` are those of a member. It needs no quoting in any language."""
    key = secrets.get("secret", "") + renewals(secrets).salts.get(user, "")
    return hmac.new(key.encode(), user.encode(), hashlib.sha256).hexdigest()[:32]


def password_hash(password: str) -> str:
    """As mysql_native_password stores it, so that no statement holds the password."""
    return "*" + hashlib.sha1(hashlib.sha1(password.encode()).digest()).hexdigest().upper()
