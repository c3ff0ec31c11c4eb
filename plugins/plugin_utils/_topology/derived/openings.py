# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What must be open on every node, and for what: a firewall that lets less pass breaks the cluster."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from ..declared.declaration import Declaration
from ..declared.protocols import FTP, FTP_DATA
from ..model import (
    CHECKED_OVER,
    FAMILIES,
    Bfd,
    Handover,
    Opening,
    SyncDaemon,
    Topology,
    VirtualRouter,
    VirtualService,
    family,
)
from ..tiers import exporters
from .routers import sending_addresses
from .services import Serving, servers_of

BFD_PORT = 3784
SYNC_GROUP, SYNC_PORT = "224.0.0.81", 8848
VRRP_GROUPS = {"ipv4": "224.0.0.18", "ipv6": "ff02::12"}
# Adverts of IPv6 come from addresses of the link, which nobody declares.
LINK_LOCAL = "fe80::/10"

# What IPVS wraps a packet into: GUE is UDP, and the plain tunnel tells the family of the packet.
_TUNNELS = {"gre": "gre", "gue": "udp"}
_IPIP = {"ipv4": "ipip", "ipv6": "ipv6"}


class Openings:
    """The openings of one host; where many items need the same of the same senders, they are one."""

    def __init__(self) -> None:
        self._found: dict[tuple[object, ...], Opening] = {}
        self.unstated: list[str] = []

    def add(
        self,
        purpose: str,
        item: str,
        version: str,
        protocol: str,
        port: int | str = 0,
        *,
        sources: Iterable[str] = (),
        destinations: Iterable[str] = (),
        interface: str = "",
    ) -> None:
        """Port 0 is every port, or none; no sources are anyone."""
        senders, to = list(dict.fromkeys(sources)), list(dict.fromkeys(destinations))
        # A service has its own: the file names the service at each of its ports.
        reason = item if purpose in ("service", "reply") else ""
        key = (purpose, reason, version, protocol, bool(port), tuple(senders), tuple(to), interface)
        found = self._found.setdefault(key, Opening(purpose, [], version, protocol, [], senders, to, interface))
        if item not in found.items:
            found.items.append(item)
        if port and str(port) not in found.ports:
            found.ports.append(str(port))

    def all(self) -> list[Opening]:
        return list(self._found.values())


OpenPorts = Callable[[dict[str, Openings], Declaration], None]


def openings(
    declared: Declaration,
    topology: Topology,
    services: Sequence[tuple[VirtualService, list[str]]],
    tiers: Sequence[OpenPorts],
) -> dict[str, Openings]:
    """Return by host what it must accept.

    Services come with the addresses that their clients speak to.
    What a director has balanced reaches another that serves under the stand-ins of these.
    """
    routers, stand_ins = topology.virtual_routers, topology.handover.stand_ins
    balancing = [router for router in routers if not router.own_hosts]
    directors = {name: sending_addresses(declared, name, balancing, topology.bfd) for name in declared.directors}
    found = {name: Openings() for name in declared.addresses}
    holders = {address: name for name in declared.addresses for address in declared.addresses_of(name)}
    holders.update((address, name) for name, addresses in directors.items() for address in addresses)
    _vrrp(found, routers)
    _bfd(found, holders, topology.bfd)
    _sync(found, directors, topology.sync_daemon)
    _shutdown(found, declared, topology.handover)
    for service, spoken_to in services:
        servers = list(servers_of(service))
        for offer, at in [(service, servers), *_ftp_data(service, servers)]:
            for name in directors:
                _balanced(found[name], offer, spoken_to, at)
            for server in at:
                if server.name in found:
                    sent = [stand_ins[to] for to in spoken_to] if server.name in directors and stand_ins else []
                    _served(found[server.name], offer, [*spoken_to, *sent], server)
                    _from_directors(found[server.name], offer, server, directors)
    for open_ports in tiers:
        open_ports(found, declared)
    if declared.eaccelerator_port:
        # They ask each other for their opcode caches, and empty them.
        ports = {name: [declared.eaccelerator_port] for name in declared.web}
        _between_web_servers(found, declared, "cache", "ha_web_eaccelerator_port", ports)
    _between_web_servers(found, declared, "certificate", "tls: acme", declared.acme_ports)
    if declared.monitored:
        _figures(found, declared)
        _page(found, declared, balancing)
    return found


def _ftp_data(service: VirtualService, servers: list[Serving]) -> Iterator[tuple[VirtualService, list[Serving]]]:
    """IPVS gives them to the persistent service of port 21. To a firewall each is a service of its own."""
    if service.passive_ports:
        first, last = service.passive_ports
        for port in (FTP_DATA, *range(first, last + 1)):
            yield replace(service, port=port), [server._replace(port=port, checks=[]) for server in servers]


def _vrrp(found: dict[str, Openings], routers: Sequence[VirtualRouter]) -> None:
    for router in routers:
        for name, member in router.members.items():
            senders, to = [peer.address for peer in member.peers], member.address
            if router.mode == "multicast":
                to = VRRP_GROUPS[router.family]
                senders = senders if router.family == "ipv4" else [LINK_LOCAL]
            if member.peers:
                found[name].add("vrrp", router.name, router.family, "vrrp", sources=senders, destinations=[to])


def _bfd(found: dict[str, Openings], holders: Mapping[str, str], sessions: Sequence[Bfd]) -> None:
    for session in sessions:
        for name, neighbor in session.neighbors.items():
            source = session.sources[name]
            for host, own, other in [(name, source, neighbor), (holders.get(neighbor), neighbor, source)]:
                if host in found:
                    version = family(neighbor)
                    found[host].add("bfd", session.name, version, "udp", BFD_PORT, sources=[other], destinations=[own])


def _sync(found: dict[str, Openings], directors: Mapping[str, list[str]], daemon: SyncDaemon) -> None:
    """From anyone on the link, which the group does not leave: the kernel sends from the interface's first address,
    which need not be the declared one.
    """
    if not daemon.enabled or len(directors) == 1:
        return
    for name in directors:
        found[name].add(
            "sync",
            "ha_web_sync_daemon",
            "ipv4",
            "udp",
            SYNC_PORT,
            destinations=[SYNC_GROUP],
            interface=daemon.interface,
        )


def _shutdown(found: dict[str, Openings], declared: Declaration, handover: Handover) -> None:
    """A director that serves tells the others before it shuts down."""
    for name in declared.directors:
        to = declared.addresses[name]
        if senders := [
            one for host in handover.serving if host != name and (one := declared.address(host, family(to)))
        ]:
            found[name].add(
                "shutdown", "handover", family(to), "tcp", handover.port, sources=senders, destinations=[to]
            )


def _between_web_servers(
    found: dict[str, Openings], declared: Declaration, purpose: str, item: str, ports: Mapping[str, list[int]]
) -> None:
    peers = {name: declared.addresses[name] for name in ports}
    for name, address in peers.items():
        version = family(address)
        others = [one for other, one in peers.items() if other != name and family(one) == version]
        for port in ports[name] if others else ():
            found[name].add(purpose, item, version, "tcp", port, sources=others, destinations=[address])


def _figures(found: dict[str, Openings], declared: Declaration) -> None:
    """Figures for those who show them, and what one host of the monitor asks another."""
    watchers = {version: list(_watching_from(declared, version)) for version in FAMILIES}
    for name, tiers in declared.tiers_by_host().items():
        address = declared.management_address(name)
        version = family(address)
        ports = list(exporters(tiers).values())
        if name in declared.directors and name not in declared.monitors:
            ports.append(declared.monitor_port)
        senders = watchers[version]
        for port in ports if senders else ():
            found[name].add("monitor", "ha_web_monitor", version, "tcp", port, sources=senders, destinations=[address])


def _watching_from(declared: Declaration, version: str) -> Iterator[str]:
    """From a management address, where that is of the family."""
    for name in declared.watchers():
        management = declared.management_address(name)
        address = management if family(management) == version else declared.address(name, version)
        if address:
            yield address


def _page(found: dict[str, Openings], declared: Declaration, routers: Sequence[VirtualRouter]) -> None:
    """The monitor's page is for everyone, and on directors also at the VIPs."""
    vips = [vip.bare for router in routers for vip in router.addresses]
    for name in declared.monitors:
        addresses = [declared.management_address(name), *(vips if name in declared.directors else [])]
        for version in dict.fromkeys(map(family, addresses)):
            to = [address for address in addresses if family(address) == version]
            found[name].add("page", "ha_web_monitor_port", version, "tcp", declared.monitor_port, destinations=to)


def _balanced(found: Openings, service: VirtualService, spoken_to: list[str], servers: Sequence[Serving]) -> None:
    """At a director: the clients' packets, and with NAT what passes back through it."""
    if not service.protocol:
        found.unstated.append(f"the ports of {service.name}, a service of a firewall mark")
        return
    if (service.protocol, service.port) == ("tcp", FTP) and not service.passive_ports:
        found.unstated.append(f"the data ports of {service.name}, an FTP service without passive_ports")
    for to in spoken_to:
        found.add("service", service.name, service.family, service.protocol, service.port, destinations=[to])
    for server in servers:
        if server.forwarding == "nat" and server.port:
            version = family(server.address)
            found.add("reply", service.name, version, service.protocol, server.port, sources=[server.address])


def _served(found: Openings, service: VirtualService, spoken_to: list[str], server: Serving) -> None:
    """At a server: NAT changes the destination; with DR and TUN the packet is still addressed to the VIP."""
    if not service.protocol:
        found.unstated.append(f"the ports of {service.name}, a service of a firewall mark")
    elif server.forwarding == "nat":
        version = family(server.address)
        found.add("service", service.name, version, service.protocol, server.port, destinations=[server.address])
    else:
        for to in spoken_to:
            found.add("service", service.name, service.family, service.protocol, service.port, destinations=[to])


def _from_directors(
    found: Openings, service: VirtualService, server: Serving, directors: Mapping[str, list[str]]
) -> None:
    """At a server: what the directors send of their own, which is checks and the outside of tunnels."""
    version = family(server.address)
    wanted = []
    if server.forwarding == "tun":
        wanted.append(("tunnel", _TUNNELS.get(server.tunnel.type) or _IPIP[service.family], server.tunnel.port))
    for check in server.checks:
        if check.type == "ping":
            wanted.append(("check", "icmp", 0))
        elif check.type in CHECKED_OVER:
            wanted.append(("check", CHECKED_OVER[check.type], check.port or server.port))
    senders = [one for known in directors.values() for one in known if family(one) == version]
    if wanted and not senders:
        found.unstated.append(
            f"the addresses of {version.replace('ip', 'IP')} from which directors reach {service.name}"
        )
        return
    to = [server.address]
    for purpose, protocol, port in wanted:
        found.add(purpose, service.name, version, protocol, port, sources=senders, destinations=to)
