# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The tiers of a cluster. Playbooks, audit, firewall, rehearsal and monitor go by this table."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field

# Every node has this exporter.
NODE_EXPORTER = {"node": 9100}


@dataclass(frozen=True)
class Tier:
    # Its key in ha_web_topology.groups, and the group that plays address.
    name: str
    group: str
    title: str
    # In the order of deployment.
    roles: list[str]
    # Patterns of the systemd units that must run.
    units: list[str] = field(default_factory=list)
    # Their ports on the management address, by name.
    exporters: dict[str, int] = field(default_factory=dict)


# From the clients inwards: each tier relies on those below it, and is uninstalled before them.
TIERS = {
    tier.name: tier
    for tier in (
        Tier("directors", "directors", "Directors", ["ipvsadm", "handover", "keepalived"], ["keepalived"]),
        Tier(
            "web",
            "web",
            "Web servers",
            ["nfs", "php", "apache", "nginx", "eaccelerator", "realserver"],
            [
                *("php*-fpm", "apache2", "nginx", "ha-web-scheduler"),
                *("ha-web-queue.socket", "ha-web-cache-lock", "ha-web-purge", "ha-web-releases"),
            ],
            {"nginx": 9113, "apache": 9117, "opcache": 9145},
        ),
        # No group of the inventory: virtual services name these hosts.
        Tier("servers", "ha_web_servers", "Other real servers", ["nfs", "realserver"]),
        # No group of the inventory either: virtual routers name these hosts, and they are no directors.
        Tier("routers", "ha_web_routers", "Hosts of virtual routers", ["keepalived"], ["keepalived"]),
        # The host that ha_web_database_arbitrator names. It goes first, so that a member is the last to leave.
        Tier("arbitrator", "ha_web_arbitrator", "Arbitrator of the database", ["garbd"], ["ha-web-garbd"]),
        # The group database, if it has a VIP.
        Tier("database", "ha_web_database", "Database", ["mariadb"], ["mariadb", "ha-web-database-watcher"]),
        Tier("storage", "storage", "Storage", ["nfs"], ["nfs-server"]),
        Tier(
            "replicated_storage",
            "replicated_storage",
            "Replicated storage",
            ["glusterfs"],
            ["glusterd", "ha-web-glusterfs-watcher", "ha-web-local-reads"],
        ),
        Tier("monitor", "monitor", "Monitor", []),
    )
}
INVENTORY_GROUPS = tuple(tier.name for tier in TIERS.values() if tier.group == tier.name)


def roles(
    tiers: Iterable[str],
    *,
    monitored: bool = True,
    applications: bool = True,
    scheduled: bool = False,
    backed_up: bool = False,
    acme: bool = True,
) -> list[str]:
    """Return all roles of a host in these tiers: theirs, and those that span tiers."""
    names = list(tiers)
    found = ["firewall", *(role for name in names for role in TIERS[name].roles)]
    if acme and "web" in names:
        found.append("acme")
    if applications and "web" in names:
        found.append("application")
    if scheduled and "web" in names:
        found.append("scheduler")
    if backed_up and "web" in names:
        found.append("backup")
    if monitored:
        found += ["exporter", "monitor"] if {"directors", "monitor"} & set(names) else ["exporter"]
    return list(dict.fromkeys(found)) if names else []


def exporters(tiers: Iterable[str]) -> dict[str, int]:
    """Return the ports of the exporters of a host in these tiers."""
    return NODE_EXPORTER | {exporter: port for name in tiers for exporter, port in TIERS[name].exporters.items()}
