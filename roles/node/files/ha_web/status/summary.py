# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The cluster as ha-web status --json prints it, from the nodes' reports. Nothing here asks anybody."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..monitor.configuration import build
from ..monitor.figures import Figures
from ..monitor.findings.model import Situation
from ..monitor.state import situation
from ..monitor.view import Scrapes, latest, reach
from ..settings import Settings
from .faults import faults

Reports = Mapping[str, Figures]


def summary(settings: Settings, scrapes: Scrapes, now: float) -> dict[str, Any]:
    known = situation(build(settings["cluster"], ""), scrapes, now)
    reports = {node.name: latest(known.seen(node.name)) for node in known.configuration.nodes}
    backups = known.state["backups"] or {}
    return {
        "at": now,
        "host": settings["host"],
        "hosts": {name: reach(known.seen(name)).replace("ok", "up") for name in reports},
        "copy": [name for name, one in reports.items() if one.one("ha_web_copy")],
        "vips": {
            vip: [x for x in hosts if reports[x].one("ha_web_holds", vip=vip)]
            for vip, hosts in settings["vips"].items()
        },
        "floating_address": known.state["floating_address"],
        "pool": {one["name"]: {x["name"]: _server(x) for x in one["servers"]} for one in known.state["services"]},
        "database": _database(known, reports),
        "storage": {
            "copies": {name: one.state for name, one in known.replicas.items()},
            "healing_files": max((one.pending or 0 for one in known.replicas.values()), default=0),
            "shares": {one.path: _mounts(one.path, reports) for one in known.configuration.shares},
        },
        "releases": _releases(reports),
        "maintenance": sorted(
            {x for one in reports.values() for (x,), on in one.by("ha_web_maintenance", "application").items() if on}
        ),
        "certificates": known.state["certificates"],
        "backups": {kind: backups.get(kind, {}).get("last") for kind in ("backup", "proof")}
        if settings["backups"]
        else None,
        "updates": known.state["updates"],
        "wordpress": _wordpress(reports),
        "faults": faults(known),
    }


def _server(one: Mapping[str, Any]) -> str:
    """With inhibit_on_failure, and without the monitor, only its weight tells that it has failed."""
    return "weight 0" if one["state"] == "up" and one["weight"] == 0 else str(one["state"])


def _database(known: Situation, reports: Reports) -> dict[str, Any] | None:
    if not known.database.members:
        return None
    joining = [name for name, one in known.database.members.items() if one.state == "joining"]
    return {
        "writers": known.database.writers,
        "votes": known.database.votes,
        "members": {name: one.state for name, one in known.database.voters.items()},
        "waits_for": known.database.awaited,
        "waiting": {name: why for name in joining for (why,) in reports[name].by("ha_web_database_waiting", "reason")},
    }


def _mounts(path: str, reports: Reports) -> dict[str, str]:
    found = {name: one.one("ha_web_storage_mounted", path=path) for name, one in reports.items()}
    return {name: "mounted" if mounted else "missing" for name, mounted in found.items() if mounted is not None}


def _releases(reports: Reports) -> dict[str, dict[str, str]]:
    found: dict[str, dict[str, str]] = {}
    for name, one in reports.items():
        for application, release in one.by("ha_web_release_info", "application", "release"):
            found.setdefault(application, {})[name] = release
    return found


def _wordpress(reports: Reports) -> dict[str, dict[str, Any]]:
    """By application, what a server says that knows of its updates, or else any."""
    found: dict[str, dict[str, Any]] = {}
    for one in reports.values():
        pending = one.by("ha_web_wordpress_pending", "application", "item", "version")
        for name, version, unknown in one.by("ha_web_wordpress_info", "application", "version", "unknown"):
            if name not in found or found[name]["unknown"]:
                its = [{"item": item, "version": new} for application, item, new in pending if application == name]
                found[name] = {"version": version, "unknown": unknown, "pending": its}
    return found
