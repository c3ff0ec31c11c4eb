# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Rules of NAT gateways: the answers of real servers must reach the director that holds the service."""

from __future__ import annotations

from collections.abc import Iterator

from ....module_utils._problems import Problem
from ..declared.declaration import Declaration
from ..declared.fields import names
from ..model import endpoint, family
from .findings import shared_values, spoken_family

ITEM = "ha_web_nat_gateway"


def gateways_are_carried(declared: Declaration) -> Iterator[Problem]:
    """Beside the services, and not by the same address: real servers of DR and TUN hold those themselves."""
    holders = {address: service.item for service in declared.services for address in service.addresses()}
    for gateway in declared.nat_gateways:
        if gateway in holders:
            yield Problem(
                ITEM,
                f"{gateway} is the address of {holders[gateway]}.",
                "Choose a free address of the real servers' network: VRRP moves it together with the service.",
            )
        elif not any(service.translated() and service.family == family(gateway) for service in declared.services):
            yield Problem(
                ITEM,
                f"{gateway}, and no {spoken_family(gateway)} service has forwarding: nat.",
                "Write forwarding: nat in a service, or remove it: only NAT's answers go through a director.",
            )
        elif own := [one.item for one in declared.routers if one.own_hosts and gateway in one.listed()]:
            yield Problem(
                ITEM,
                f"{gateway} is a VIP of {own[0]}, which has hosts of its own.",
                "Remove it from that router's vips: NAT's answers must go through a director.",
            )
        elif declared.carrier(gateway) is None:
            yield Problem(
                ITEM,
                f"no virtual router carries {gateway}.",
                "List it as one of the vips of a router in ha_web_virtual_routers, with the interface that faces the "
                "real servers.",
            )


def gateways_stay_with_their_services(declared: Declaration) -> Iterator[Problem]:
    for service in declared.services:
        carried = [
            gateway
            for gateway in declared.nat_gateways
            if family(gateway) == service.family and declared.carrier(gateway)
        ]
        router = declared.router_of(service)
        if not service.translated() or not carried or router is None:
            continue
        found = declared.gateways(service)
        if not found:
            yield Problem(
                service.item,
                f"NAT gateway {names(carried)} may be on another director than its router {router.name}.",
                "List the gateway as one of that router's vips, or join both routers in ha_web_sync_groups.",
            )
        elif len(found) > 1:
            yield Problem(
                service.item,
                f"{names(found)} are both NAT gateways of its director.",
                f"Keep one of them in {ITEM}.",
            )


def answers_have_one_gateway(declared: Declaration) -> Iterator[Problem]:
    """A real server tells answers apart by its own address, protocol and port only."""
    gateways: dict[str, set[str]] = {}
    items: list[tuple[str, str]] = []
    for service in declared.services:
        if service.forwarding != "nat" or len(found := declared.gateways(service)) != 1:
            continue
        for server in service.real_servers:
            address = server.address or declared.address(server.name, service.family)
            for port in service.ports if address else []:
                where = f"{endpoint(address, service.real_port(server, port))}/{service.protocol}"
                items.append((service.item, where))
                gateways.setdefault(where, set()).update(found)
    for where, found_in in shared_values(items):
        if len(gateways[where]) > 1:
            yield Problem(
                names(dict.fromkeys(found_in)),
                f"{where} answers through {names(sorted(gateways[where]))}.",
                "Give the real servers another port in one of them.",
            )
