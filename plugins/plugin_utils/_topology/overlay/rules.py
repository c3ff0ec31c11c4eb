# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the overlay cannot carry."""

from __future__ import annotations

from collections.abc import Iterator
from ipaddress import ip_address, ip_network

from ....module_utils._problems import Problem
from ..._floating_address.declaration import VARIABLE as FLOATING
from ..declared.declaration import Declaration
from ..declared.fields import names
from ..declared.protocols import FTP
from ..rules.findings import shared_values
from .declared import ANCHOR, PUBLIC, VARIABLE

_SSH = 22


def entrances_take_tcp_by_direct_routing(declared: Declaration) -> Iterator[Problem]:
    """Replies find their entrance by the mark of their socket."""
    overlay = declared.overlay
    for service in declared.services if overlay.network else ():
        sorry = service.sorry_server
        strangers = [one.name for one in (*service.real_servers, sorry) if one and one.address]
        if service.family == "ipv6":
            reason, remedy = "takes no visitors over IPv6", "Remove the service. A CDN or a balancer in front can."
        elif service.marked() or set(service.addresses()) - {overlay.vip}:
            reason, remedy = "chooses the address of services", "Remove address, endpoints and fwmark."
        elif service.forwarding != "dr" or service.translated():
            reason, remedy = "forwards by direct routing", "Remove forwarding."
        elif service.protocol != "tcp" or {0, FTP} & set(service.ports):
            reason, remedy = "balances single TCP ports, and neither UDP nor FTP", "Remove the service."
        elif _SSH in service.ports:
            reason, remedy = f"would take port {_SSH} from the hosts' SSH", "Choose another port."
        elif strangers:
            reason, remedy = f"does not reach {names(strangers)}", "Name hosts of the inventory, without an address."
        else:
            continue
        yield Problem(service.item, f"{VARIABLE} {reason}.", remedy)


def clients_are_in_the_overlay(declared: Declaration) -> Iterator[Problem]:
    hosts = declared.overlay.hosts
    if hosts and (others := [one for one in declared.addresses if one not in hosts]):
        remedy = "Take it out of the clients. Others reach the database through an SSH tunnel."
        yield Problem(names(others), "is in no group of the cluster, and so not in its overlay.", remedy)


def outer_addresses_differ(declared: Declaration) -> Iterator[Problem]:
    overlay = declared.overlay
    held = [(host, one) for host, x in overlay.hosts.items() for one in sorted({x.endpoint, x.public_address} - {""})]
    held += [(FLOATING, overlay.floating_address)] * bool(overlay.floating_address)
    for address, holders in shared_values(held):
        remedy = f"Each host needs an address of its own that stays: its ansible_host, or {PUBLIC}."
        yield Problem(names(holders), f"have the same address {address}.", remedy)
    if within := [host for host, address in held if ip_address(address) in ip_network(overlay.network)]:
        remedy = f"Give the overlay another: {VARIABLE}: {{network: 172.29.0.0/19}}."
        yield Problem(names(within), f"has an address in {overlay.network}, the overlay's network.", remedy)


def floating_address_has_a_majority(declared: Declaration) -> Iterator[Problem]:
    if declared.overlay.floating_address and len(declared.directors) == len(declared.overlay.hosts) == 2:
        yield Problem(
            FLOATING,
            "two hosts cannot tell a dead host from a broken link, and would take the address from each other.",
            "Add a third host, in any group.",
        )


def elastic_address_has_anchors(declared: Declaration) -> Iterator[Problem]:
    hosts = declared.overlay.hosts
    if declared.overlay.provider == "aws" and (without := [x for x in declared.directors if not hosts[x].anchor]):
        yield Problem(
            names(without),
            f"has no {ANCHOR}, and an Elastic IP would replace the host's own public address.",
            f"Assign a secondary private address to its network interface, and set {ANCHOR} to it.",
        )
