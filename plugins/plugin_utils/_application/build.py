# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The keys build and build_env. Either may hold a secret, so no message shows a value."""

from __future__ import annotations

import re
from typing import Any

from .._fields import Entry, quote_name
from .kinds import is_off
from .settings import NAME

_GIT = re.compile(r"[a-z+]+://.+|[\w.-]+@[\w.-]+:.+|.+\.git/?")
# Linux passes no longer variable to a program.
_LONGEST_VALUE = 100_000


def is_repository(source: str, ref: str) -> bool:
    return bool(ref or _GIT.fullmatch(source))


def read(entry: Entry) -> dict[str, Any]:
    """Return these fields of an application."""
    command, environment = _command(entry), _environment(entry)
    source = str(entry.get("source", "")).strip()
    if command and source and not is_repository(source, str(entry.get("ref", ""))):
        entry.problem(
            "build needs a git source, and source is a folder or an archive.",
            "If the folder is a repository, add ref: HEAD. Otherwise build it yourself, and remove build.",
        )
    if environment and "build" not in entry:
        entry.problem("build_env is for build, and it has none.", "Write build. What PHP reads goes into settings.")
    return {"build": command, "build_env": environment}


def _command(entry: Entry) -> str:
    value = entry.get("build", "")
    if isinstance(value, (str, bool)) and is_off(value):
        return ""
    if isinstance(value, str) and "\0" not in value:
        return value.replace("\r\n", "\n").strip()
    entry.problem("build is not a command.", "Write it as one string, for the shell: composer install --no-dev.")
    return ""


def _environment(entry: Entry) -> dict[str, str]:
    found = {}
    for name, value in entry.mapping("build_env").items():
        if not NAME.fullmatch(str(name)):
            entry.problem(f"build_env has the name {quote_name(name)}.", "Write NAME: value, of letters, digits and _.")
        elif isinstance(value, (str, int)):
            found[str(name)] = text = str(value).lower() if isinstance(value, bool) else str(value)
            if "\0" in text or len(text.encode(errors="replace")) > _LONGEST_VALUE:
                entry.problem(f"build_env {name} has a zero byte, or more than 100 kB.", "Write a shorter text.")
        elif value is not None:
            entry.problem(f"build_env {name} is not text.", 'Write it in quotes: "1.10", or "{{ auth | to_json }}".')
    return found
