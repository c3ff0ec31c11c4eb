# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What follows from a host's own addresses and routes, and from what it has been before."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from ipaddress import ip_address, ip_network
from typing import Any

from ...module_utils._overlay.layout import FLOATING, PRIVATE, PUBLIC
from ...module_utils._problems import Problem
from .._topology.overlay.declared import ANCHOR, NUMBER, VARIABLE

# The result of the module overlay_info.
State = Mapping[str, Any]


def arrivals(own: Mapping[str, Any], overlay: Mapping[str, Any], state: State, *, floats: bool) -> list[dict[str, Any]]:
    """Return the destinations of visitors' packets as the host sees them, each with its mark."""
    found = {own["endpoint"]: PRIVATE} if own["endpoint"] in state["addresses"] else {}
    found[_public(own, state)] = PUBLIC
    if floats and overlay["floating_address"]:
        found[_anchor(own, overlay, state)] = FLOATING
    return [
        {"address": address, "mark": kind | own["number"], "icmp": _icmp(address, overlay["vip"])}
        for address, kind in found.items()
        if address
    ]


def _icmp(address: str, vip: str) -> dict[str, int]:
    """An ICMP error quotes the packet's source. nftables can replace it, but not correct the checksum.

    So the difference goes into the two bytes that "fragmentation needed" leaves unused.
    """
    old, new = int(ip_address(address)), int(ip_address(vip))
    return {"old": old, "new": new, "difference": (old - new) % 0xFFFF}


def _public(own: Mapping[str, Any], state: State) -> str:
    """Behind a NAT the host does not have its public address."""
    return str(own["public_address"] if own["public_address"] in state["addresses"] else state["default_source"])


def _anchor(own: Mapping[str, Any], overlay: Mapping[str, Any], state: State) -> str:
    """A Droplet has it beside its public address, on the same interface."""
    if own["anchor"] or overlay["provider"] != "digitalocean":
        return str(own["anchor"] or overlay["floating_address"])
    public, interfaces = _public(own, state), state["addresses"]
    beside = [one for one in interfaces if one != public and interfaces[one] == interfaces.get(public)]
    return str(beside[0]) if len(beside) == 1 and ip_address(beside[0]).is_private else ""


def problems(name: str, overlay: Mapping[str, Any], state: State, ports: Collection[int]) -> Iterator[Problem]:
    """``ports`` are those at which the host is an entrance."""
    own, network = overlay["hosts"][name], ip_network(overlay["network"])
    yield from _changed_address(name, overlay, state)
    # A wider route, such as one for all private networks, still leads to the rest.
    routes = [one for one in state["routes"] if ip_network(one).prefixlen >= 16 and ip_network(one).overlaps(network)]
    if routes and not state["settings"]:
        remedy = f"Give the overlay another: {VARIABLE}: {{network: 172.29.0.0/19}}."
        yield Problem(name, f"has a route to {routes[0]}, and the overlay's network is {network}.", remedy)
    if overlay["port"] in state["udp_ports"] and state["settings"].get("port") != str(overlay["port"]):
        remedy = f"Give the overlay another: {VARIABLE}: {{port: {overlay['port'] + 1}}}."
        yield Problem(name, f"uses UDP port {overlay['port']} already.", remedy)
    for port in set(ports) & set(state["ssh_ports"]):
        yield Problem(name, f"has SSH at port {port}, which a virtual service would take.", "Give that another port.")
    if ports and overlay["floating_address"] and _anchor(own, overlay, state) in ("", _public(own, state)):
        remedy = f"Set {ANCHOR} to the further address as which your provider delivers it."
        yield Problem(name, "has no anchor address for the floating address.", remedy)


def _changed_address(name: str, overlay: Mapping[str, Any], state: State) -> Iterator[Problem]:
    """Bricks and database members know each other by their addresses."""
    before = state["settings"]
    if state["deployed_without"]:
        yield Problem(
            name,
            f"was deployed without {VARIABLE}, and a serving cluster cannot change its network.",
            'See "Moving a cluster" in docs/rented-hosts.md.',
        )
    elif before.get("network", overlay["network"]) != overlay["network"]:
        remedy = f"Set {VARIABLE}: {{network: {before['network']}}}."
        yield Problem(name, f"is in the overlay {before['network']}, whose network cannot change.", remedy)
    elif before.get("number", number := str(overlay["hosts"][name]["number"])) != number:
        remedy = f"If you have renamed it, set its {NUMBER}: {before['number']}."
        yield Problem(name, f"has the address {before.get('address')} in the overlay, and would get another.", remedy)
