# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which hosts watch each other: those of a cluster whose data is replicated."""

from __future__ import annotations

from ...module_utils._quarantine import PORT
from .._fields import Entry
from .declared.declaration import Declaration
from .declared.inventory import Reader
from .derived.openings import Openings
from .model import Topology

VARIABLE = "ha_web_quarantine"
# Each pings all others.
_MOST = 12


def read(reader: Reader, declared: Declaration) -> None:
    hosts = [*declared.directors, *declared.web, *_with_data(declared)]
    declared.quarantine = Entry(reader.found, VARIABLE, {"": reader.shared(VARIABLE, hosts)}, [""]).boolean("", True)


def _with_data(declared: Declaration) -> list[str]:
    tiers = ([*declared.database.members, *declared.database.arbitrators], declared.groups["replicated_storage"])
    return [host for hosts in tiers if len(hosts) > 2 for host in hosts]


def _hosts(declared: Declaration) -> dict[str, str]:
    """Of the two ends of a bad link the later goes, so the preferred master is first."""
    if not declared.quarantine or not _with_data(declared):
        return {}
    hosts = [*sorted(declared.directors, key=lambda one: -declared.priorities[one]), *_with_data(declared)]
    hosts += declared.web if len({*hosts, *declared.web}) <= _MOST else []
    return {host: address for host in hosts if (address := declared.address(host, "ipv4"))}


def open_ports(found: dict[str, Openings], declared: Declaration) -> None:
    hosts = _hosts(declared)
    for host, address in hosts.items():
        others = [one for one in hosts.values() if one != address]
        for protocol, port in (("udp", PORT), ("icmp", 0)):
            found[host].add("quarantine", VARIABLE, "ipv4", protocol, port, sources=others, destinations=[address])


def derive(topology: Topology, declared: Declaration) -> None:
    topology.quarantine.update(_hosts(declared))
    for host in topology.quarantine:
        topology.nodes[host].roles.append("quarantine")
