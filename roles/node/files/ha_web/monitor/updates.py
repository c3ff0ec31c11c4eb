# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The hosts' updates, by what they and the directors tell; nothing here asks anybody."""

from __future__ import annotations

from typing import Any

from .configuration import Configuration
from .figures import Figures
from .view import NOTHING, Scrapes, latest

_TEXTS = ("window", "phase", "problem", "reboot", "refresh_error", "debian", "other_release")
_TIMES = ("checked", "refreshed", "security_due", "reboot_due", "installed")


def updates(configuration: Configuration, scrapes: Scrapes) -> list[dict[str, Any]]:
    """Return a row for each host of which something is known. Its times are by its own clock, which is ``now``."""
    figures = {one.name: latest(scrapes.get((one.name, "node"), NOTHING)) for one in configuration.nodes}
    left: dict[str, float] = {}
    for one in (figures.get(director.name, Figures()) for director in configuration.directors):
        for (name,), until in one.by("ha_web_updates_turn_timestamp_seconds", "host").items():
            seconds = until - (one.one("node_time_seconds") or 0)
            left[name] = max(seconds, left.get(name, seconds))
    known = (name for name, one in figures.items() if one.all("ha_web_updates_info") or name in left)
    return [_row(name, figures[name], left.get(name)) for name in known]


def _row(name: str, figures: Figures, left: float | None) -> dict[str, Any]:
    labels = next((one.labels for one in figures.all("ha_web_updates_info")), {})
    row: dict[str, Any] = {
        "name": name,
        "now": figures.one("node_time_seconds"),
        **{key: labels.get(key, "") for key in _TEXTS},
        **{key: figures.one(f"ha_web_updates_{key}_timestamp_seconds") or 0 for key in _TIMES},
        **{key: int(figures.one(f"ha_web_updates_{key}") or 0) for key in ("pending", "security")},
        "security_names": labels.get("security", "").split(),
    }
    # A host that answers knows best whether it is at work.
    if row["now"] is None:
        row["phase"] = "rebooting"
    if row["phase"] not in ("", "stopped") and left is not None and left <= 0:
        late = "it has not come back" if row["now"] is None else f"it has been {row['phase']} for too long"
        row |= {"phase": "stopped", "problem": late}
    return row
