# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What is wrong, and what to do about it, for the page and for the alerts; nothing here asks anybody."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from .. import pool
from . import (
    acme,
    alerting,
    backups,
    database,
    directors,
    floating_address,
    hosts,
    htaccess,
    mail_queue,
    opcache,
    pages,
    quarantine,
    services,
    shares,
    tasks,
    updates,
    wordpress,
)
from .model import LEVELS, Finding, Situation


def findings(situation: Situation) -> list[Finding]:
    """Return them all, the worst first, and among equals in the order below."""
    subjects = (
        quarantine,
        directors,
        floating_address,
        services,
        database,
        shares,
        pages,
        htaccess,
        opcache,
        tasks,
        backups,
        hosts,
        acme,
        mail_queue,
        alerting,
        updates,
        wordpress,
    )
    found = (one for subject in subjects for one in subject.find(situation))
    return sorted(updates.unplanned(situation, found), key=lambda one: LEVELS.index(one.level))


def verdict(situation: Situation, found: Sequence[dict[str, Any]]) -> dict[str, str]:
    """Return the whole in one line, given the causes."""
    levels = [one["level"] for one in found]
    known = [one for one in situation.directors if one.notify_age is not None and one.table is not None]
    if "critical" not in levels and not known:
        return {"level": "unknown", "text": "No director reports its state: the state of the cluster is unknown."}
    if levels:
        more = f" And {len(found) - 1} more." if len(found) > 1 else ""
        return {"level": levels[0], "text": f"{found[0]['text']}{more}"}
    services = situation.configuration.services
    servers = [server["state"] for service in situation.state["services"] for server in service["servers"]]
    if "unknown" in servers:
        return {"level": "unknown", "text": "The state of some servers is not known."}
    up = sum(server in ("up", "weighted") for server in servers)
    masters = {pool.master_of(router.name, situation.directors) for router in situation.configuration.routers}
    names = sorted(name for name in masters if name)
    many = "" if len(services) == 1 else "s"
    verb = "is master" if len(names) == 1 else "are masters"
    who = f", {' and '.join(names)} {verb}" if names else ""
    who += "".join(f", {name} is the database's writer" for name in situation.database.writers)
    served = f"{len(services)} service{many}, {up} of {len(servers)} servers" if services else "no virtual service"
    text = f"All is well: {served}{who}."
    closed = ", ".join(one["name"] for one in situation.state["sites"] if one["state"] == "maintenance")
    return {"level": "ok", "text": f"{text} In maintenance: {closed}." if closed else text}
