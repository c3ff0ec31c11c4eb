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
    servers = {server.name for server in declared.real_servers()}
    serving = [name for name in declared.directors if name in servers]
    return Handover(list(dict.fromkeys(offers)), peers, serving, _stand_ins(declared) if serving else {})


def _stand_ins(declared: Declaration) -> dict[str, str]:
    """Return by VIP the address under which it passes the IPVS of a director that serves."""
    vips = dict.fromkeys(declared.service_addresses())
    return {vip: str(ipaddress.ip_address(_STAND_INS[family(vip)]) + number) for number, vip in enumerate(vips)}


def _peers(declared: Declaration, director: str) -> dict[str, list[str]]:
    """By family, the other directors' addresses; who is likeliest to hold the VIPs comes first."""
    others = sorted(
        (name for name in declared.directors if name != director), key=lambda name: -declared.priorities[name]
    )
    return {wanted: [address for name in others if (address := declared.address(name, wanted))] for wanted in FAMILIES}
