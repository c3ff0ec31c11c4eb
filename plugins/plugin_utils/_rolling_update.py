# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which roles a rolling update applies to a host, and in which order it takes the hosts."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

# Roles of no tier that depend on packages' versions. Those of the network do not.
_SPANNING = ("mail", "scheduler", "backup", "exporter", "monitor")


def update_roles(tiers: Mapping[str, Sequence[str]], tier: str, node: Mapping[str, Any] | None) -> list[str]:
    """Return the roles of a tier, or for ``all`` those of the node: what others rely on comes first."""
    if tier != "all":
        return list(tiers[tier])
    if not node:
        return []
    of_tiers = [role for name in reversed(list(tiers)) if name in node["tiers"] for role in tiers[name]]
    return list(dict.fromkeys(of_tiers + [role for role in node["roles"] if role in _SPANNING]))


def update_order(variables: Sequence[Mapping[str, Any]], tier: str, single_points: Iterable[str]) -> list[str]:
    """Return the hosts to update, from the variables of each."""
    hosts = {one["inventory_hostname"]: one for one in variables}
    members: list[str] = next(
        (list(one["__mariadb_plan"]["order"]) for one in variables if "__mariadb_plan" in one), []
    )
    directs = any("keepalived" in one["__update_roles"] for one in variables)
    last_first = [
        # A broken package should show on a host that has a stand-in.
        *(single_points if tier == "all" else ()),
        *reversed(members if tier == "database" else members[-1:]),
        *(name for name, one in hosts.items() if one.get("ha_web_vips_held")),
        *(hosts if directs else reversed(hosts)),
    ]
    order = [name for name in reversed(dict.fromkeys(last_first)) if name in hosts]
    upgrade = {name: one.get("__next_debian", "due") for name, one in hosts.items()}
    # A host that an earlier run has taken out of service comes first.
    return sorted((name for name in order if upgrade[name] != "done"), key=lambda name: upgrade[name] == "due")
