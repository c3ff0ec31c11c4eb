# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""An application's settings, as lines of its configuration file. Values are quoted: they stay text."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from typing import Any

from .._fields import Entry, quote_name

MARKER = "${HA_WEB_SETTINGS}"
URL = "HA_WEB_URL"
HOST = "HA_WEB_HOST"
PURGE = "HA_WEB_PURGE"
DATABASE = ("DB_HOST", "DB_NAME", "DB_USER", "DB_PASSWORD")
NAME = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")
_TITLE = "${HA_WEB_TITLE}"


def read(entry: Entry, title: str, has_database: bool) -> dict[str, Any]:
    """Without those that are null, or that need a database which the application has not."""
    found = {}
    for name, value in entry.mapping("settings").items():
        if not NAME.fullmatch(str(name)):
            entry.problem(f"settings has the name {quote_name(name)}.", "Use letters, digits and underscores.")
        elif value is not None and (has_database or not any(f"${{{one}}}" in str(value) for one in DATABASE)):
            found[name] = value.replace(_TITLE, title) if isinstance(value, str) else value
    return found


def written(
    entry: Entry, files: Mapping[str, str], values: Mapping[str, Any], secrets: Collection[str]
) -> dict[str, str]:
    """Return the files, with the settings in place of their marker."""
    found = dict(files)
    for path in (path for path, text in files.items() if MARKER in text):
        php = path.endswith(".php")
        form = str(entry.get("setting_format", "define('{name}', {value});")) if php else "{name}={value}"
        lines = []
        for name, value in values.items():
            if not php and isinstance(value, (list, dict)):
                entry.problem(f"settings {name} is a list or a mapping, which {path} cannot hold.", "Write a text.")
            quoted = _php(value) if php else _dotenv(value, [URL, HOST, PURGE, *DATABASE, *secrets])
            lines.append(form.replace("{name}", name).replace("{value}", quoted))
        found[path] = files[path].replace(MARKER, "\n".join(lines))
    return found


def _php(value: Any) -> str:
    if isinstance(value, dict):
        return f"[{', '.join(f'{_php(key)} => {_php(one)}' for key, one in value.items())}]"
    if isinstance(value, list):
        return f"[{', '.join(map(_php, value))}]"
    if value is None or isinstance(value, (bool, int, float)):
        return "null" if value is None else str(value).lower()
    return "'" + re.sub(r"['\\]", r"\\\g<0>", str(value)) + "'"


def _dotenv(value: Any, filled_later: Collection[str]) -> str:
    if isinstance(value, (bool, int, float)):
        return str(value).lower()
    if not re.search(r"['\r\n]", str(value)):
        return f"'{value}'"
    escaped = re.sub(rf'["\\]|\$(?!\{{({"|".join(filled_later)})\}})', r"\\\g<0>", str(value))
    return '"' + escaped.replace("\n", "\\n").replace("\r", "\\r") + '"'
