# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Rules of hosts: their groups, addresses and ports."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterator

from ....module_utils._problems import Problem
from ..declared.declaration import Declaration
from ..declared.fields import RENTED, names
from ..declared.networks import Networks
from .findings import shared_values


def both_groups_have_hosts(declared: Declaration) -> Iterator[Problem]:
    """Web servers may be elsewhere, where each service names its own."""
    unserved = [service.name for service in declared.services if service.default_servers]
    holders = "hosts that share the VIP" if declared.vips_alone else "load balancers"
    for group, missing, role, called in (
        ("directors", not declared.directors, holders, "direct|balanc|lvs|lb|keepalived"),
        ("web", not declared.web and unserved, "web servers", "web|www|real|backend|app|http|nginx|^rs"),
    ):
        if missing:
            remedy = f"Put the {role} into the inventory group {group}."
            near = [name for name in declared.other_groups if re.search(called, name.lower())]
            if declared.other_groups:
                child = next(iter(near), "GROUP")
                remedy += (
                    f" If {' or '.join((near or declared.other_groups)[:8])} has them, make it a child:"
                    f" [{group}:children] in an INI file, {group}: {{children: {{{child}: {{}}}}}} in YAML."
                )
            if group == "web" and declared.services[0].item != "ha_web_vip":
                remedy += f" For servers of another kind, give {names(unserved)} real_servers."
            elif group == "web" and declared.directors:
                remedy += " For a VIP alone, write ha_web_virtual_services: []."
            yield Problem(f"group {group}", "missing or empty.", remedy)


def directors_serve_by_direct_routing(declared: Declaration) -> Iterator[Problem]:
    """What one has balanced, the other must tell from what clients send."""
    for service in declared.services:
        both = [server.name for server in service.real_servers if server.name in declared.directors]
        if both and (service.marked() or service.forwarding != "dr"):
            way = "a firewall mark" if service.marked() else f"forwarding: {service.forwarding}"
            yield Problem(
                service.item,
                f"{way}, and {names(both)} is a director too.",
                "Such hosts serve by direct routing, forwarding: dr. Or list other hosts in real_servers.",
            )


def direct_routing_crosses_no_router(declared: Declaration) -> Iterator[Problem]:
    networks = Networks(declared)
    if routed := networks.routed(surely=True):
        yield Problem(
            names(routed),
            f"not in the directors' network {names(sorted(set(map(str, networks.own))))}, "
            "and direct routing crosses no router.",
            f"Write forwarding: tun in their services, or set ha_web_address to addresses of one network. {RENTED}",
        )


def retired_hosts_take_no_part(declared: Declaration) -> Iterator[Problem]:
    for name in declared.retired:
        groups = [group for group, hosts in (("directors", declared.directors), ("web", declared.web)) if name in hosts]
        services = [one.name for one in declared.services if name in one.hosts()]
        routers = [one.name for one in declared.routers if name in one.hosts]
        if groups:
            yield Problem(
                name,
                f"is in both groups, {groups[0]} and retired.",
                f"Remove it from retired to have it serve, or from {groups[0]} to have it leave.",
            )
        elif services:
            yield Problem(
                name,
                f"is in the group retired, and still serves {', '.join(services)}.",
                "Remove it from retired, or from the services.",
            )
        elif routers:
            yield Problem(
                name,
                f"is in the group retired, and still a host of the virtual router {names(routers)}.",
                "Remove it from retired, or from the router's hosts.",
            )


def node_addresses_differ(declared: Declaration) -> Iterator[Problem]:
    held = ((name, address) for name in declared.addresses for address in declared.addresses_of(name))
    local = [name for name, address in declared.addresses.items() if ipaddress.ip_address(address).is_loopback]
    if 0 < len(local) < len(declared.addresses):
        remedy = "Set ha_web_address to the address the other nodes reach it at."
        yield Problem(names(local), "no other node can reach an address of the loopback.", remedy)
    for address, holders in shared_values(held):
        remedy = "Give each host its own ha_web_address."
        if declared.overlay.network:
            remedy = "It follows from their names. Rename the new host, or set its ha_web_overlay_number."
        elif len({name in declared.directors for name in holders}) > 1:
            remedy += " A machine that balances and serves has one name, in both groups."
        yield Problem(names(holders), f"have the same address {address}.", remedy)


def vip_is_no_node_address(declared: Declaration) -> Iterator[Problem]:
    holder = {address: name for name in declared.addresses for address in declared.addresses_of(name)}
    holder.update((address, name) for router in declared.routers for name, address in router.addresses.items())
    for item, address in [
        *((service.item, address) for service in declared.services for address in service.addresses()),
        *((router.item, vip.bare) for router in declared.routers for vip in router.vips),
    ]:
        where = "ha_web_nat_gateway" if address in declared.nat_gateways else item
        parsed = ipaddress.ip_address(address)
        if parsed.is_unspecified or parsed.is_multicast or parsed.is_loopback:
            yield Problem(
                where, f"no client can connect to {address}.", "Choose a free address of the directors' network."
            )
        elif address in holder:
            yield Problem(
                where,
                f"address {address} is the address of {holder[address]}.",
                "Choose a free address of the same network: VRRP moves it between the directors."
                + f" {RENTED}" * (where == "ha_web_vip"),
            )


def control_page_has_a_port_of_its_own(declared: Declaration) -> Iterator[Problem]:
    port = declared.eaccelerator_port
    for service in declared.services:
        if port and port in service.ports:
            yield Problem(
                "ha_web_eaccelerator_port",
                f"{port} is a port of {service.item}.",
                f"Choose a free one, such as {declared.free_port(8405)}.",
            )
