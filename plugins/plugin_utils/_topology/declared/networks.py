# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which addresses are neighbours, as far as the inventory tells. Only the hosts know for sure."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable

from .declaration import Declaration

# The size of most networks, by version.
_USUAL = {4: 24, 6: 64}


def stated(written: Iterable[str]) -> list[ipaddress.IPv4Network | ipaddress.IPv6Network]:
    """The networks of those addresses that have a prefix length."""
    found = (ipaddress.ip_interface(one.strip().replace("[", "").replace("]", "")) for one in written if "/" in one)
    return [one.network for one in found if one.network.num_addresses > 1]


def likely_neighbours(one: str, other: str) -> bool:
    usual = _USUAL[ipaddress.ip_address(one).version]
    return ipaddress.ip_address(other) in ipaddress.ip_network(f"{one}/{usual}", strict=False)


class Networks:
    """Those in which the directors have an address or a VIP."""

    def __init__(self, declared: Declaration) -> None:
        self._declared = declared
        self.own = stated(one for name in declared.directors for one in declared.written.get(name, ()))
        vips = [declared.written_vip, *(vip.address for router in declared.routers for vip in router.vips)]
        self._stated = {*stated(vips), *stated(one for written in declared.written.values() for one in written)}
        self._directors = [address for name in declared.directors for address in declared.addresses_of(name)]
        self._directors += [address for router in declared.director_routers for address in router.addresses.values()]
        self._directors += [vip.bare for router in declared.director_routers for vip in router.vips if vip.interface]

    def neighbours(self, one: str, other: str) -> bool:
        around = [network for network in self._stated if ipaddress.ip_address(one) in network]
        if around:
            return any(ipaddress.ip_address(other) in network for network in around)
        return likely_neighbours(one, other)

    def reach(self, address: str) -> bool:
        return any(self.neighbours(own, address) for own in self._directors)

    def routed(self, *, surely: bool) -> list[str]:
        """Servers of direct routing that lie elsewhere: by the directors' own prefix lengths, or only as it seems."""
        servers = {
            self._declared.server_address(service, server): server.name
            for service in self._declared.services
            if service.forwarding == "dr"
            for server in service.real_servers
        }
        known = {network.version for network in self.own}
        return [
            name if name == address else f"{name} ({address})"
            for address, name in servers.items()
            if address
            and not (parsed := ipaddress.ip_address(address)).is_loopback
            and (parsed.version in known) == surely
            and not self.reach(address)
        ]
