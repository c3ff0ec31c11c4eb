# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What each host has to know about itself."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace
from typing import TypeVar

from ..declared.declaration import Declaration
from ..declared.protocols import NOT_HTTP
from ..model import Check, Listener, NatReply, Node, Topology, TunnelEnd, VirtualService, family
from ..tiers import roles
from .openings import Openings
from .routers import sending_addresses
from .services import Serving, servers_of

# Checks that speak to a port over TCP, where a web server listens.
_OVER_TCP = ("http", "https", "tcp")
# Bytes before the packet that travels in a tunnel: the outer header, and what the type adds to it.
_HEADERS = {"ipv4": 20, "ipv6": 40, "ipip": 0, "gre": 4, "gue": 12}
_CHECKSUMS = {("gre", "csum"): 4, ("gue", "remcsum"): 8}

T = TypeVar("T")


def all_nodes(
    declared: Declaration,
    topology: Topology,
    services: list[tuple[VirtualService, list[str]]],
    opened: dict[str, Openings],
) -> dict[str, Node]:
    tiers = defaultdict(list, declared.tiers_by_host())
    nodes = {
        name: Node(
            tiers=tiers[name],
            roles=roles(
                tiers[name],
                monitored=declared.monitored,
                applications=declared.applications_declared,
                scheduled=declared.scheduled,
                backed_up=bool(declared.backup),
                acme=name in declared.acme_ports,
            ),
            address=address,
            management_address=declared.management_address(name),
            addresses=sending_addresses(declared, name, topology.virtual_routers, topology.bfd),
            openings=opened[name].all(),
            unstated=list(dict.fromkeys(opened[name].unstated)),
        )
        for name, address in declared.addresses.items()
    }
    for service, spoken_to in services:
        for serving in servers_of(service):
            if (node := nodes.get(serving.name)) is None:
                continue
            if serving.forwarding == "nat":
                _add(node.nat_replies, _nat_replies(service, serving))
            else:
                # NAT rewrites the destination; with DR and TUN the server itself must own the VIP.
                _add(node.local_vips, spoken_to)
            if serving.forwarding == "tun":
                _take_out(node.tunnel_ends, _tunnel_end(service, serving), spoken_to)
            heard = family(serving.address) if serving.forwarding == "nat" else service.family
            _add(node.listeners, [Listener(heard, port) for port in _heard_at(service, serving.port, serving.checks)])
    offered = list(dict.fromkeys(listener for name in declared.web for listener in nodes[name].listeners))
    for name in declared.web:
        # Taken out of all services: it must answer until the directors have stopped sending.
        if not nodes[name].listeners:
            nodes[name].listeners.extend(offered)
    return nodes


def _add(known: list[T], more: Iterable[T]) -> None:
    known.extend(one for one in dict.fromkeys(more) if one not in known)


def _nat_replies(service: VirtualService, serving: Serving) -> list[NatReply]:
    """None where nobody has declared a gateway: the site routes them by itself."""
    if not service.nat_gateway:
        return []
    # Packets with a mark may be of any protocol, and only one that is named has ports.
    ports: list[int | str] = [serving.port if service.protocol else 0]
    if service.passive_ports:
        ports.append("-".join(map(str, dict.fromkeys(service.passive_ports))))
    return [NatReply(serving.address, service.protocol, port, service.nat_gateway) for port in ports]


def _tunnel_end(service: VirtualService, serving: Serving) -> TunnelEnd:
    kind, outer = serving.tunnel.type, family(serving.address)
    overhead = _HEADERS[outer] + _HEADERS[kind] + _CHECKSUMS.get((kind, serving.tunnel.checksum), 0)
    return TunnelEnd(kind, outer, service.family, serving.tunnel.port, overhead, [])


def _take_out(known: list[TunnelEnd], wanted: TunnelEnd, vips: list[str]) -> None:
    end = next((one for one in known if replace(one, vips=[]) == wanted), wanted)
    if end is wanted:
        known.append(end)
    _add(end.vips, vips)


def _heard_at(service: VirtualService, port: int, checks: list[Check]) -> list[int]:
    """The ports of a web server: the service's, or where it has none those at which it is checked."""
    if not service.http:
        return []
    if port:
        return [port]
    return [check.port for check in checks if check.port not in (0, *NOT_HTTP) and check.type in _OVER_TCP]
