# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Reading the fields that only keepalived has, and the ranges of its numbers."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import fields
from typing import Any

from ..._fields import FILE, Entry, Problems, paired, quote_name
from ..model import Hook

VRIDS = (1, 255)
RENTED = "For rented hosts, set ha_web_overlay: true in place of the VIPs."
# VRRP keeps 255 for a router that owns the address, and 0 for one that resigns.
PRIORITIES = (1, 254)
ADVERT_INTERVALS = (0.01, 40.95)
TRACK_WEIGHTS = (-253, 253)
STATUSES = (100, 599)
RETRIES = (0, 100)
CHECK_INTERVALS = (0.1, 3600.0)
RETRY_DELAYS = (0.0, 3600.0)

# keepalived runs a command without a shell. Double quotes, backslashes and $_ are its own parser's.
COMMAND = re.compile(r"""(?P<path>\S+)( ([A-Za-z0-9_./,:=@%+-]+|'((?!['"\\]|\$\{?_)[ -~])*'))*""")
USER = re.compile(r"[A-Za-z_][A-Za-z0-9_.-]*( [A-Za-z_][A-Za-z0-9_.-]*)?")


def setting_keys(kind: type) -> list[str]:
    """The keys of the inventory that a record of the model describes by itself."""
    return [one.name for one in fields(kind) if one.metadata]


def read_settings(entry: Entry, kind: type) -> dict[str, Any]:
    return {one.name: _setting(entry, one.name, **one.metadata) for one in fields(kind) if one.metadata}


def _setting(entry: Entry, key: str, default: Any, allowed: Any) -> Any:
    if key not in entry:
        return default
    if isinstance(default, Hook):
        return read_hook(entry, key)
    if isinstance(default, bool):
        return entry.boolean(key, default)
    if isinstance(default, int):
        return entry.integer(key, allowed, default)
    return entry.choice(key, allowed, default)


def read_hook(entry: Entry, key: str) -> Hook:
    """A command, or a mapping with a command and the user that runs it."""
    value = entry.values.get(key)
    if value is None:
        return Hook()
    if not isinstance(value, dict):
        return Hook(_command(entry, key, value))
    one = Entry(entry.problems, f"{entry.item}, {key}", value, ("command", "user"))
    return _hook(_command(entry, key, value.get("command")), read_user(one))


def read_script(entry: Entry) -> Hook:
    entry.require("script", "Write the command: script: /usr/local/bin/check argument.")
    if isinstance(entry.get("script"), dict):
        entry.problem("script is a mapping.", "Write the command as script, and the user as user.")
    return _hook(read_hook(entry, "script").command, read_user(entry))


def _hook(command: str, user: str) -> Hook:
    """keepalived 2.3 runs nothing as root whose path leads through a link, as /bin and /sbin are."""
    linked = "root" in user.split() and command.startswith(("/bin/", "/sbin/"))
    return Hook(f"/usr{command}" if linked else command, user)


def read_user(entry: Entry) -> str:
    return entry.match("user", USER, "a user", "Write the name of a user, and of a group after a space if need be.")


def _command(entry: Entry, key: str, value: Any) -> str:
    found = COMMAND.fullmatch(value) if isinstance(value, str) else None
    if found and FILE.fullmatch(found["path"]):
        return str(value)
    if found and not found["path"].startswith("/"):
        entry.problem(
            f"{key} {quote_name(value)} does not begin with a slash.", "Write the absolute path of the script."
        )
    else:
        entry.problem(
            f"{key} {quote_name(value)} is not a path with plain arguments.",
            "keepalived starts no shell: write /path/to/script argument 'argument with spaces', "
            "and put the rest into the script.",
        )
    return ""


def read_raw(entry: Entry) -> list[str]:
    return raw_lines(entry.problems, f"{entry.item}, raw", entry.values.get("raw"))


def raw_lines(problems: Problems, item: str, value: Any) -> list[str]:
    """Lines for keepalived that nobody here understands; they must at least not close what they did not open."""
    if value is None:
        return []
    if not isinstance(value, list) or not all(isinstance(line, str) and line.isprintable() for line in value):
        problems.add(item, "not a list of lines.", "Write a list of strings, one line of keepalived.conf each.")
        return []
    if not paired("".join(value)):
        problems.add(item, "its braces do not pair.", "Close what it opens, and nothing else.")
        return []
    return list(value)


def names(found: Iterable[str]) -> str:
    *rest, last = found
    return f"{', '.join(rest)} and {last}" if rest else last
