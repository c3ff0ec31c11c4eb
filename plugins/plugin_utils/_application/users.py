# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""An application's user: its keys, and the pool, shares and rules of Apache that follow from it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any
from zlib import crc32

from ...module_utils._application.model import Application
from ...module_utils._problems import Problem
from ...module_utils._users import WEB_USER
from .._fields import Entry, named, quote
from . import kinds

USUAL_POOL = "www"
TEMPORARY = "/var/lib/php/ha-web-tmp"
_NAME = re.compile(r"[a-z_][a-z0-9_-]{0,31}")
_LONGEST = 32
# Above those that adduser gives out, and within what a container has.
_UIDS = range(61000, 63000)
_RESERVED = re.compile(rf"root|nobody|global|{USUAL_POOL}|{WEB_USER}|ha-web-.*")
_OF_ONE_POOL = ("name", "user", "group", "uid", "gid", "socket", "socket_owner", "status_path", "sessions_of")
_USUAL_SITE = {"name": "site"}


def of_their_pools(hosts: Any, pools: Any) -> list[str]:
    """Return the virtual hosts whose user the inventory has chosen by their PHP: a pool with one, or none of ours."""

    def is_chosen(host: Mapping[str, Any]) -> bool:
        pool = host.get("php_pool", USUAL_POOL)
        user = named(pools, pool).get("user") if pool != USUAL_POOL else None
        return "php_socket" in host or not pool or user not in (None, WEB_USER)

    listed = hosts if isinstance(hosts, list) else []
    return [str(host.get("name")) for host in listed if isinstance(host, dict) and is_chosen(host)]


def read(name: str, entry: Entry, by_default: bool) -> tuple[str, int]:
    """Return its name and number, or nothing. The number follows from the name alone, so all hosts agree on it."""
    value = entry.get("user", by_default)
    if kinds.is_off(value):
        if "uid" in entry:
            entry.problem("uid without a user of its own.", "Write user: true, or remove uid.")
        return "", 0
    user = _derived_name(name) if kinds.is_on(value) else str(value).strip()
    if not isinstance(value, (str, int)) or not _NAME.fullmatch(user):
        remedy = f"Write user: true, or up to {_LONGEST} small letters, digits, hyphens and underscores."
        entry.problem(f"user {quote(value)} is neither true nor a name.", remedy)
        return "", 0
    if _RESERVED.fullmatch(user):
        entry.problem(f"user {user} would not be its own.", "Write user: true, or another name.")
    return user, entry.integer("uid", (100, 65533), _UIDS[crc32(user.encode()) % len(_UIDS)])


def apart(entry: Entry, one: Application, other: Application) -> None:
    if one.uid and other.uid and one.user == other.user and one.uid != other.uid:
        entry.problem(f'"{other.name}" gives the user {one.user} another uid.', "Give both the same.")
    elif one.uid and one.uid == other.uid and one.user != other.user:
        remedy = f"Give the newer of the two another: uid: {one.uid + 1}."
        entry.problem(f'its user has the uid {one.uid}, and so has that of "{other.name}".', remedy)


def usual_pool(one: Application, hosts: Any) -> Any:
    """The pool that it has without a user of its own."""
    return named(hosts, one.name).get("php_pool", USUAL_POOL)


def pools(value: Any, hosts: Any, applications: Sequence[Application]) -> Any:
    """Return php_pools with one for each user. It has the settings of the usual pool, then those under its name."""
    if not isinstance(value, list):
        return value
    own: dict[str, dict[str, Any]] = {}
    for one in (one for one in applications if one.uid and one.user not in own):
        usual, given = named(value, usual_pool(one, hosts)), named(value, one.user)
        pool = {**{key: setting for key, setting in usual.items() if key not in _OF_ONE_POOL}, **given}
        pool |= {"name": one.user, "user": one.user, "uid": one.uid, "gid": one.uid}
        if isinstance(pool.get("env") or {}, dict):
            pool["env"] = {**(pool.get("env") or {}), "TMPDIR": f"{TEMPORARY}/{one.user}"}
        if isinstance(pool.get("open_basedir"), list):
            pool["open_basedir"] = [*pool["open_basedir"], f"{TEMPORARY}/{one.user}"]
        own[one.user] = pool
    return [*(one for one in value if not any(one is named(value, user) for user in own)), *own.values()]


def without_sites(hosts: Any, applications: Sequence[Application]) -> set[str]:
    """Return the pools that only lend their settings to those of users. Apache's usual site may still ask them."""
    own = {one.name for one in applications if one.uid}
    others = [one for one in hosts or () if isinstance(one, dict) and one.get("name") not in own and one != _USUAL_SITE]
    asked = {str(one.get("php_pool", USUAL_POOL)) for one in others}
    asked |= {str(usual_pool(one, hosts)) for one in applications if not one.uid}
    return {USUAL_POOL, *(str(usual_pool(one, hosts)) for one in applications)} - asked if own else set()


def conflicts(value: Any, hosts: Any, applications: Sequence[Application]) -> Iterator[Problem]:
    """Yield what php_pools and apache_virtual_hosts say against these users."""
    for one in (one for one in applications if one.uid):
        given, item = named(value, one.user), f'ha_web_applications "{one.name}"'
        for key, right in (("user", one.user), ("group", one.user), ("uid", one.uid), ("gid", one.uid)):
            if str(given.get(key, right)) != str(right):
                yield Problem(
                    item,
                    f"its pool {one.user} has the {key} {right}, and php_pools says {given[key]}.",
                    "Remove that from php_pools. The application's own keys are user and uid.",
                )
        if "php_socket" in named(hosts, one.name) or not usual_pool(one, hosts):
            yield Problem(item, "it has a user, and its virtual host has no pool of ours.", "Remove one of the two.")


def virtual_hosts(value: Any, applications: Sequence[Application]) -> Any:
    """Return them with the users' pools. None serves another user's files, whichever link leads there."""
    users = {one.name: one.user for one in applications if one.uid}
    if not (users and isinstance(value, list)):
        return value
    return [_virtual_host(host, users) if isinstance(host, dict) else host for host in value]


def _derived_name(application: str) -> str:
    """Where a name must be changed to fit, a checksum keeps it apart from others."""
    plain = f"app-{application}"
    fitting = re.sub(r"[^a-z0-9_-]", "-", plain.lower())[: _LONGEST - 5]
    return plain if _NAME.fullmatch(plain) else f"{fitting}-{crc32(application.encode()) % 0x10000:04x}"


def _virtual_host(host: dict[str, Any], users: Mapping[str, str]) -> dict[str, Any]:
    own = users.get(str(host.get("name")))
    others = ", ".join(f"'{user}'" for user in sorted({*users.values()}) if user != own)
    denied = [f'<If "%{{SCRIPT_USER}} in {{{others}}}">', "    Require all denied", "    Satisfy All", "</If>"]
    raw = host.get("raw") or []
    return {
        **host,
        **({"php_pool": own} if own and "php_socket" not in host else {}),
        **({"raw": [*raw, *denied]} if others and isinstance(raw, list) else {}),
    }
