# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What is known of backups, from what the web servers have last seen; nothing here asks anybody."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .configuration import Configuration
from .figures import Figures
from .view import NOTHING, Scrapes, latest

KINDS = ("backup", "proof")
_GAP = ("cause", "text", "remedy")


def backups(configuration: Configuration, scrapes: Scrapes, now: float) -> dict[str, Any] | None:
    """Return what pages get; None where no server tells of backups."""
    seen = {node.name: latest(scrapes.get((node.name, "node"), NOTHING)) for node in configuration.group("web")}
    seen = {name: figures for name, figures in seen.items() if figures.all("ha_web_backup_kept")}
    if not seen:
        return None
    jobs = {kind: _job(seen, kind, now) for kind in KINDS}
    informed = max(seen.values(), key=lambda one: _time(one, "success", "backup") or 0)
    return {
        **jobs,
        "kept": informed.one("ha_web_backup_kept"),
        "gaps": [{key: one.labels.get(key, "") for key in _GAP} for one in informed.all("ha_web_backup_gap")],
        "repository": _failures(seen, "repository", 0),
    }


def _job(seen: Mapping[str, Figures], kind: str, now: float) -> dict[str, Any]:
    """A server knows at once what it has made itself, and the others at their next look."""
    last, due = (
        max(filter(None, (_time(one, what, kind) for one in seen.values())), default=None)
        for what in ("success", "due")
    )
    failure = max(_failures(seen, kind, last or 0), key=lambda one: one["at"], default=None)
    overdue = due is not None and due < now
    state = "failing" if failure else "overdue" if overdue else "ok" if last else "none"
    return {"state": state, "last": last, "overdue": overdue, "failure": failure}


def _time(figures: Figures, what: str, kind: str) -> float | None:
    return figures.one(f"ha_web_backup_{what}_timestamp_seconds", kind=kind)


def _failures(seen: Mapping[str, Figures], kind: str, since: float) -> list[dict[str, Any]]:
    return [
        {"server": name, "at": one.value, **{key: one.labels.get(key, "") for key in ("cause", "text", "remedy")}}
        for name, figures in seen.items()
        for one in figures.all("ha_web_backup_failure_timestamp_seconds")
        if one.labels.get("kind") == kind and one.value >= since
    ]
