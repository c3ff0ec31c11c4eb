# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of what visitors get. They are only told: no server is taken out for them."""

from __future__ import annotations

from collections.abc import Iterator

from .. import sites
from ..view import reach
from .model import Finding, Situation, some

_READER = "ha-web-sites"


def find(situation: Situation) -> Iterator[Finding]:
    """Yield all of them."""
    web = [node.name for node in situation.configuration.group("web")]
    if failing := {name: nodes for name, site in situation.sites.items() if (nodes := sites.failing(site))}:
        nodes = [name for name in web if any(name in one for one in failing.values())]
        yield Finding(
            "critical",
            "pages_failing",
            f"Pages of {some(list(failing))} fail on {'all servers' if nodes == web else some(nodes)}.",
            "Visitors get status 5xx, or stale pages. Look into /var/log/apache2/error.log and /var/log/nginx/error.log"
            f" on {nodes[0]}, and at the database. If it began with a release, roll that back.",
            nodes,
            [{"site": name} for name in failing],
        )
    for name, site in situation.sites.items():
        closed = [node for node, one in site.items() if one.maintenance]
        if closed and (serving := [node for node in site if node not in closed]):
            yield Finding(
                "warning",
                "maintenance_differs",
                f"{name} is in maintenance on {some(closed)}, but not on {some(serving)}.",
                "Turn maintenance on or off again, for all servers.",
                list(site),
                [{"site": name}],
            )
    if blind := [name for name in web if reach(seen := situation.seen(name)) == "ok" and not sites.counts(seen)]:
        yield Finding(
            "warning",
            "sites_stale",
            f"What visitors get from {some(blind)} is not known: the metrics are stale or missing.",
            f"Look at the unit {_READER} there.",
            blind,
            [{"code": "stale", "node": name, "unit": _READER} for name in blind],
        )
