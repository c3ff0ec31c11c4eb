# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What directors hand over to each other while a VIP moves."""

from __future__ import annotations

import ipaddress

from ..declared.declaration import Declaration
from ..model import FAMILIES, Handover, Offer, family

# With NAT the answers pass the director that the VIP leads them to, and it must know the connection.
_DIRECT = ("dr", "tun")
# Of networks that no packet comes from or goes to outside: RFC 2544, RFC 6666.
_STAND_INS = {"ipv4": "198.18.0.1", "ipv6": "100::1"}


def handover(declared: Declaration) -> Handover:
    """Services that a mark chooses name no address, and are left out."""
    offers = [
        Offer(service.family, address, service.protocol, port)
        for service in declared.services
        if service.forwarding in _DIRECT and not service.marked()
        for address, port in service.offers()
    ]
    peers = {name: _peers(declared, name) for name in declared.directors}
    return Handover(list(dict.fromkeys(offers)), peers, serving_directors(declared), stand_ins(declared))


def serving_directors(declared: Declaration) -> list[str]:
    """Return the directors that are real servers too."""
    servers = {server.name for service in declared.services for server in service.real_servers}
    return [name for name in declared.directors if name in servers]


def stand_ins(declared: Declaration) -> dict[str, str]:
    """Return by VIP the address under which it passes the IPVS of a director that serves; empty without one."""
    if not serving_directors(declared):
        return {}
    vips = dict.fromkeys(address for service in declared.services for address in service.addresses())
    return {vip: str(ipaddress.ip_address(_STAND_INS[family(vip)]) + number) for number, vip in enumerate(vips)}


def _peers(declared: Declaration, director: str) -> dict[str, list[str]]:
    """By family, the other directors' addresses; who is likeliest to hold the VIPs comes first."""
    others = sorted(
        (name for name in declared.directors if name != director), key=lambda name: -declared.priorities[name]
    )
    return {wanted: [address for name in others if (address := declared.address(name, wanted))] for wanted in FAMILIES}
