# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which web servers have the service by which releases travel."""

from __future__ import annotations

from ...module_utils._application.service import PORT
from .declared.declaration import Declaration
from .derived.openings import Openings
from .model import Topology, family


def _hosts(declared: Declaration) -> dict[str, str]:
    """A server that is alone needs it only for WordPress' updates and the dashboard."""
    needed = [one for one in declared.applications if one.changeable or one.list_updates or declared.web[1:]]
    return {host: declared.address(host, "ipv4") or declared.addresses[host] for host in declared.web if needed}


def open_ports(found: dict[str, Openings], declared: Declaration) -> None:
    hosts = _hosts(declared)
    for host, own in hosts.items():
        others = [one for one in hosts.values() if one != own and family(one) == family(own)]
        for protocol in ("tcp", "udp") if others else ():
            found[host].add(
                "releases", "ha_web_applications", family(own), protocol, PORT, sources=others, destinations=[own]
            )


def derive(topology: Topology, declared: Declaration) -> None:
    topology.releases.update(_hosts(declared))
    for host in topology.releases:
        topology.nodes[host].roles.append("releases")
