# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What build.py calls of the overlay, after it has been read."""

from __future__ import annotations

from dataclasses import replace

from ....module_utils._overlay.layout import HEARTBEAT_PORT, INTERFACE, TUNNEL, VXLAN_PORT
from ..declared.declaration import Declaration
from ..derived.openings import Openings
from ..model import Topology
from . import rules
from .declared import VARIABLE

RULES = rules


def _voters(declared: Declaration) -> list[str]:
    """The directors by their priority, and one more host if their number is even."""
    if not declared.overlay.floating_address:
        return []
    directors = sorted(declared.directors, key=lambda one: -declared.priorities[one])
    witnesses = sorted(declared.overlay.hosts.keys() - directors)
    return directors + witnesses[: 1 - len(directors) % 2]


def open_ports(found: dict[str, Openings], declared: Declaration) -> None:
    """WireGuard's port is open to all: it answers nobody without a key, and a NAT may hide a peer's address."""
    for host in declared.overlay.hosts:
        found[host].add("overlay", VARIABLE, "ipv4", "udp", declared.overlay.port)
        found[host].add("overlay", VARIABLE, "ipv4", "udp", VXLAN_PORT, interface=TUNNEL)
        found[host].add("overlay", VARIABLE, "ipv4", "icmp", interface=TUNNEL)
        found[host].add("overlay", VARIABLE, "ipv4", "udp", HEARTBEAT_PORT, interface=INTERFACE)


def derive(topology: Topology, declared: Declaration) -> None:
    overlay = topology.overlay
    if not overlay.network:
        return
    overlay.interface, overlay.voters = INTERFACE, _voters(declared)
    own = [overlay.hosts[host].public_address for host in declared.directors]
    overlay.entrances = [*filter(None, [overlay.floating_address]), *own]
    for host in overlay.hosts:
        topology.nodes[host].roles.extend(["overlay", *["floating_address"] * (host in overlay.voters)])
    for name, one in topology.applications.items():
        url = one.url.replace(f"//{overlay.vip}", f"//{overlay.entrances[0]}")
        topology.applications[name] = replace(one, url=url, address=one.address and overlay.entrances[0])
        if url != one.url and len(own) > 1 and not overlay.floating_address:
            topology.warnings.append(f"{name} is known as {url}, the address of one host. Give it server_names.")
    topology.summary.append(f"overlay: {overlay.network}, by WireGuard at UDP port {overlay.port}")
    topology.summary.append(f"entrances: {' '.join(own)}")
    if overlay.floating_address:
        topology.summary.append(f"floating address: {overlay.floating_address}, moved by {overlay.provider}")
    elif len(own) > 1:
        topology.summary.append(
            "note: several A records are no failover. Set ha_web_floating_address, or put a balancer or DNS with "
            "health checks in front of the entrances."
        )
