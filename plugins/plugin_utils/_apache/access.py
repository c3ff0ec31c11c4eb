# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Who may request a path: lists of addresses, and passwords."""

from __future__ import annotations

import re
from typing import Any

from .._fields import Entry, mappings, quote_name

KEYS = ("path", "allow", "users")
URL = re.compile(r"/[A-Za-z0-9_.,:=@%+~/-]*")
USERS = "/etc/apache2/ha-web-users"
_USER = re.compile(r"\w[\w.@+-]*")
# openssl cuts off the rest.
_LONGEST_PASSWORD = 255


def read(entry: Entry) -> list[dict[str, Any]]:
    """A rule with neither addresses nor users lets nobody in."""
    rules = []
    example = "{path: /admin, allow: [192.0.2.0/24]}"
    for item, values in mappings(entry.problems, f"{entry.item}, access", entry.get("access"), example):
        rule = Entry(entry.problems, item, values, KEYS)
        path = rule.match("path", URL, "a path", "Write /admin.")
        rule.require("path", "Write path: /admin.")
        networks = [entry.problems.network(item, "allow", one) for one in rule.items("allow")]
        users = _users(rule)
        rules.append(
            {"path": path, "allow": [str(one) for one in networks if one]} | ({"users": users} if users else {})
        )
    return rules


def expression(path: str, front_controller: str) -> str:
    """Match a path in all spellings that an application may take for it: also /index.php/admin and /admin%2Fusers."""
    slash, front = "(/|%2[fF])", f"^({re.escape(front_controller)})?"
    if "*" in path:
        return front + pattern(path, f"{slash}+")
    names = "".join(f"{slash}+{re.escape(name)}" for name in path.split("/") if name)
    return f"{front}{names}({slash}|$)" if names else "^/"


def pattern(path: str, slash: str = "/") -> str:
    """Match, where a path begins, one in which * is any text: in any case, and with all below it.

    It never returns to an earlier *. On a long path PCRE would give up, which Apache takes for no match.
    """
    first, *middle, last = (re.escape(one).replace("/", slash) for one in re.split(r"\*+", path))
    return f"(?is:{first}{''.join(f'(?>.*?{one})' for one in middle)}.*?{last}(?:{slash}|$))"


def _users(rule: Entry) -> dict[str, str]:
    found = {}
    for name, password in rule.mapping("users").items():
        if not _USER.fullmatch(str(name)):
            rule.problem(
                f"users has the name {quote_name(name)}.", "Write users: {NAME: PASSWORD}, a name without spaces."
            )
        elif isinstance(password, str) and password.isprintable() and 0 < len(password.encode()) <= _LONGEST_PASSWORD:
            found[str(name)] = password
        else:
            rule.problem(
                f"{name} has no usable password.", f"Write one line in quotes, of {_LONGEST_PASSWORD} bytes at most."
            )
    return found
