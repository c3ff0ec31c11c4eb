# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Reads the journal."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from typing import Any

from .entry import Entry

_JOURNALCTL = ("journalctl", "--quiet", "--all", "--output=json", "--output-fields=MESSAGE,UNIT,_SYSTEMD_UNIT")


def _entry(fields: dict[str, Any]) -> Entry:
    """A message that is not plain text comes as numbers."""
    text = fields.get("MESSAGE") or ""
    if isinstance(text, list) and isinstance(text[0], int):
        text = bytes(text).decode(errors="replace")
    unit = str(fields.get("UNIT") or fields.get("_SYSTEMD_UNIT", ""))
    return Entry(int(fields["__REALTIME_TIMESTAMP"]) / 1e6, unit.removesuffix(".service"), str(text))


def _read(*options: str) -> Iterator[Entry]:
    """journalctl ends by itself when nobody reads."""
    with subprocess.Popen([*_JOURNALCTL, *options], stdout=subprocess.PIPE) as journalctl:
        yield from (_entry(json.loads(line)) for line in journalctl.stdout or ())


def newest(units: Sequence[str], since: float) -> Iterator[Entry]:
    """Yield the newest first. journalctl fails if no pattern matches, but not for a name that it does not know."""
    return _read("--reverse", f"--since=@{since:.0f}", *(f"--unit={one}" for one in (*units, "ha-web-none")))


def follow(units: Sequence[str], since: float) -> Iterator[Entry]:
    """journalctl would match the patterns only once, and miss each new run of a task."""
    for one in _read("--follow", "--no-tail", f"--since=@{since:.6f}"):
        if any(fnmatchcase(one.source, unit.removesuffix(".service")) for unit in units):
            yield one
