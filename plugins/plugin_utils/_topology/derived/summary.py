# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The table that a run prints: a line for each virtual service, and each virtual router that has none."""

from __future__ import annotations

from ..declared.declaration import Declaration
from ..declared.networks import Networks
from ..model import VirtualRouter, VirtualService, endpoint


def summary(declared: Declaration, services: list[VirtualService], routers: list[VirtualRouter]) -> list[str]:
    failover = _failover(declared, routers)
    rows = [
        (
            service.name,
            _where(service) + ("" if service.protocol in ("tcp", "") else f"/{service.protocol}"),
            f"{service.forwarding.upper()} {service.scheduler}",
            " ".join(server.name for server in service.real_servers),
            f"check {service.check.type} {service.check.path}".rstrip(),
            failover,
            _ejection(service),
            _answers(service),
        )
        for service in services
    ]
    widths = [max(map(len, column)) for column in zip(*rows)]
    return ["   ".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip() for row in rows]


def router_summary(declared: Declaration, routers: list[VirtualRouter]) -> list[str]:
    return [
        f"{one.name}   {' '.join(one.vips)}   VRID {one.vrid}   {' '.join(one.members)}   {_failover(declared, [one])}"
        for one in routers
    ]


def _failover(declared: Declaration, routers: list[VirtualRouter]) -> str:
    """VRRP's bound holds only where clients follow the VIP to another host."""
    if all(len(one.members) == 1 for one in routers):
        return "no failover"
    if declared.overlay.network and not routers[0].own_hosts:
        return f"failover by {'the floating address' if declared.overlay.floating_address else 'your balancer or DNS'}"
    networks, names = Networks(declared), {one.name for one in routers}
    senders = ([declared.sender(one, host) for host in one.hosts] for one in declared.routers if one.name in names)
    if any(not networks.neighbours(first, other) for first, *others in senders for other in others):
        return "failover only within one network"
    return f"failover bound {max(one.failover_s for one in routers):.2f} s"


def _ejection(service: VirtualService) -> str:
    if not service.ejection_s:
        return f"ejection as soon as {service.check.bfd or service.check.track_file} says so"
    return f"ejection about {service.ejection_refused_s:g} s (silent server {service.ejection_s:g} s)"


def _answers(service: VirtualService) -> str:
    if service.nat_gateway:
        return f"answers through {service.nat_gateway}"
    return "answers through a director: to be routed by the site" if service.forwarding == "nat" else ""


def _where(service: VirtualService) -> str:
    if service.address:
        return endpoint(service.address, service.port)
    marks = [service.fwmark] if service.fwmark else [one.fwmark for one in service.endpoints if one.fwmark]
    if marks:
        return f"mark {' '.join(map(str, marks))}"
    return " ".join(endpoint(one.address, one.port) for one in service.endpoints)
