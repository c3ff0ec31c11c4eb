# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Virtual services: their endpoints, real servers and settings."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from ....module_utils._ipvs.model import FLAGS, FORWARDING_WORDS, FWMARKS, TUNNEL_CHECKSUMS, TUNNEL_TYPES
from ..._fields import CORRECT, NAME_REMEDY, PORTS, WORD, Entry, Problems, ip, quote, whole, with_port
from ..model import FAMILIES, Check, Endpoint, ServerSettings, ServiceSettings, SorryServer, Tunnel, family
from .checks import DEFAULT_CHECK, read_checks, read_virtual_host
from .fields import read_raw, read_settings, setting_keys
from .hosts import Hosts
from .protocols import FTP, FTP_PERSISTENCE_S, NOT_HTTP, plain_check, read_passive_ports, read_ports, read_protocol

FORWARDINGS = ("dr", "nat", "tun")

_TUNNEL_KEYS = ("tunnel_type", "tunnel_port", "tunnel_checksum")
SERVICE_KEYS = (
    *("name", "address", "fwmark", "family", "endpoints", "ports", "protocol", "forwarding", *_TUNNEL_KEYS),
    *(*setting_keys(ServiceSettings), "scheduler_flags", "persistence_netmask", "sorry_server", "sorry_server_inhibit"),
    *("virtual_host", "router", "http", "passive_ports", "real_servers", "check", "checks", "raw"),
)
REAL_SERVER_KEYS = ("name", "address", "port", *setting_keys(ServerSettings), "virtual_host", "check", "checks", "raw")
SORRY_SERVER_KEYS = ("name", "address", "port", "forwarding", *_TUNNEL_KEYS)
ENDPOINT_KEYS = ("address", "addresses", "port", "fwmark")
_MISPLACED = {
    **dict.fromkeys(("delay_loop", "interval"), "It belongs to the check: check: {interval: 5}."),
    **dict.fromkeys(("weight", "weights"), "It belongs to a server: real_servers: [{name: web1, weight: 2}, web2]."),
    **dict.fromkeys(("tls", "ssl", "certificate"), "Directors pass TLS on. Give one of nginx_sites tls."),
    **dict.fromkeys(("interface", "vrid", "master"), "It belongs to a router of ha_web_virtual_routers."),
    **dict.fromkeys(("real_port", "backend_port", "target_port"), 'Write forwarding: nat, real_servers: ["web:8000"].'),
}

# keepalived makes a virtual server of each.
LARGEST_RANGE = 256
_RANGE = re.compile(r"(?P<first>[0-9a-fA-F.:]+)-(?P<last>[0-9a-fA-F.:]+)")


@dataclass(frozen=True)
class DeclaredRealServer(ServerSettings):
    """Without an address it is a host of the inventory; port 0 is the service's."""

    item: str
    address: str
    port: int
    checks: list[Check]


@dataclass(frozen=True)
class DeclaredSorryServer(SorryServer):
    item: str


@dataclass(frozen=True)
class DeclaredEndpoint(Endpoint):
    """addresses are all of a range; none, with a mark."""

    addresses: list[str]


@dataclass(frozen=True)
class DeclaredService(ServiceSettings):
    item: str
    endpoints: list[DeclaredEndpoint]
    ports: list[int]
    protocol: str
    sorry_server: DeclaredSorryServer | None
    router: str
    real_servers: list[DeclaredRealServer]
    checks: list[Check]
    # Whether nobody has written one.
    default_check: bool
    default_servers: bool
    # None where ports and checks must tell it.
    http: bool | None
    passive_ports: list[int]

    def speaks_http(self, port: int) -> bool:
        if self.http is not None:
            return self.http
        ports = {port, *(server.port for server in self.real_servers)}
        checks = [*([] if self.default_check else self.checks), *(one for it in self.real_servers for one in it.checks)]
        asked = {check.type for check in checks if not check.port or check.port in ports}
        if self.protocol != "tcp" or asked & {"smtp", "dns"}:
            return False
        return bool(asked & {"http", "https"}) or ports.isdisjoint(NOT_HTTP)

    def addresses(self) -> list[str]:
        """All that clients speak to."""
        if self.endpoints:
            return [address for declared in self.endpoints for address in declared.addresses]
        return [self.address] if self.address else []

    def offers(self) -> list[tuple[str, int]]:
        """Each address that clients speak to, with each of its ports."""
        grouped = [(address, one.port) for one in self.endpoints for address in one.addresses]
        return grouped + [(self.address, port) for port in self.ports if self.address]

    def hosts(self) -> list[str]:
        """Names of all that serve it, also as the last resort."""
        return [one.name for one in (*self.real_servers, self.sorry_server) if one]

    def marked(self) -> bool:
        return bool(self.fwmark) or any(declared.fwmark for declared in self.endpoints)

    def translated(self) -> bool:
        """Whether the answers of any of its servers must come back to a director."""
        return "nat" in (self.forwarding, self.sorry_server.forwarding if self.sorry_server else "")

    def real_port(self, server: DeclaredRealServer | DeclaredSorryServer, port: int) -> int:
        """Where a real server is spoken to; 0 is wherever the client speaks to."""
        return server.port or (0 if self.marked() else port)


def read_service(
    problems: Problems, item: str, values: dict[str, Any], vip: str | None, hosts: Hosts
) -> DeclaredService:
    """The VIP is None where it is not set, and may have a port."""
    place = item
    name = values.get("name")
    if isinstance(name, str) and WORD.fullmatch(name):
        if item != "ha_web_vip":
            item = f'{item} "{name}"'
    else:
        problems.add(item, "no usable name.", NAME_REMEDY)
        name = ""
    entry = Entry(problems, item, values, SERVICE_KEYS, _MISPLACED)
    ways = [key for key in ("address", "fwmark", "endpoints") if key in entry]
    if not ways and vip is None:
        problems.add(place, "no address.", "Give it an address, or set ha_web_vip for all services.")
    if len(ways) > 1:
        entry.problem(f"both {' and '.join(ways)}.", "Keep one of them: endpoints can hold several addresses or marks.")
    endpoints = _endpoints(entry) if "endpoints" in entry else []
    fwmark = entry.integer("fwmark", FWMARKS, FWMARKS[0]) if "fwmark" in entry else 0
    address = ""
    if "fwmark" in entry or "endpoints" in entry:
        if "ports" in entry:
            entry.problem(
                f"ports with {ways[-1]}.", "Remove ports: a mark has none, and each address of endpoints has its own."
            )
        ports = [next((declared.port for declared in endpoints), 0)]
    else:
        address, ports = _address_and_ports(entry, vip or "")
    protocol = read_protocol(entry)
    http = entry.boolean("http", True) if "http" in entry else None
    plain = {plain_check(port).type for port in ports} if http is False or NOT_HTTP.issuperset(ports) else set()
    usual = "http" if http or not plain else plain.pop() if len(plain) == 1 else "tcp"
    forwarding = entry.choice("forwarding", FORWARDINGS, "dr", FORWARDING_WORDS)
    tunnel = _tunnel(entry, forwarding)
    settings = read_settings(entry, ServiceSettings)
    ftp = protocol == "tcp" and FTP in ports
    passive_ports = read_passive_ports(entry, ftp)
    if ftp and (passive_ports or forwarding != "nat") and "persistence_timeout" not in entry:
        settings["persistence_timeout"] = FTP_PERSISTENCE_S
    return DeclaredService(
        item=item,
        name=name,
        address=address,
        fwmark=fwmark,
        family=_family(entry, address, endpoints),
        endpoints=endpoints,
        ports=ports,
        protocol=protocol,
        **settings,
        http=http,
        passive_ports=passive_ports,
        scheduler_flags=_scheduler_flags(entry),
        forwarding=forwarding,
        tunnel=tunnel,
        persistence_netmask=_netmask(entry),
        sorry_server=_sorry_server(entry, forwarding, tunnel, hosts),
        virtual_host=read_virtual_host(entry),
        router=entry.word("router"),
        real_servers=_real_servers(entry, hosts, usual),
        checks=read_checks(entry, usual) or [DEFAULT_CHECK],
        default_servers="real_servers" not in entry,
        default_check="check" not in entry and "checks" not in entry,
        raw=read_raw(entry),
    )


def _family(entry: Entry, address: str, endpoints: Sequence[DeclaredEndpoint]) -> str:
    stated = entry.choice("family", FAMILIES, "ipv4")
    addresses = [address] if address else [one for declared in endpoints for one in declared.addresses]
    if not addresses:
        return stated
    if "family" in entry and stated != family(addresses[0]):
        entry.problem(f"family {stated}, address {addresses[0]}.", "Remove family: it follows from the address.")
    return family(addresses[0])


def _address_and_ports(entry: Entry, vip: str) -> tuple[str, list[int]]:
    written, port = with_port(entry.get("address", vip))
    if isinstance(written, list):
        entry.problem("address is a list.", "Write one address, and a service with its own name for each other one.")
        return "", [80]
    address = entry.problems.literal(entry.item, written) if "address" in entry else ip(written)
    if "ports" not in entry.values:
        return address, [entry.problems.integer(entry.item, "port", port, (0, PORTS[1]), 80)]
    ports = read_ports(entry)
    if "address" in entry and port not in (None, *ports):
        entry.problem(f"address has the port {port}, and ports has not.", "Write all ports in ports.")
    return address, ports


def _endpoints(entry: Entry) -> list[DeclaredEndpoint]:
    found = []
    for index, values in enumerate(entry.items("endpoints")):
        label = f"{entry.item}, endpoint {index}"
        if not isinstance(values, dict):
            entry.problems.add(
                label, f"{quote(values)} is not a mapping.", "Write {address: 192.0.2.10, port: 80} or {fwmark: 1}."
            )
            continue
        one = Entry(entry.problems, label, values, ENDPOINT_KEYS)
        ways = [key for key in ("address", "addresses", "fwmark") if key in one]
        if len(ways) != 1:
            one.problem(
                f"has {' and '.join(ways) or 'no address'}.", "Give it one of: address, addresses (a range), fwmark."
            )
            continue
        if "fwmark" in one:
            if "port" in one:
                one.problem("port with fwmark.", "Remove port: the rule that sets the mark decides about it.")
            found.append(DeclaredEndpoint("", 0, one.integer("fwmark", FWMARKS, 1), []))
            continue
        addresses = _range(one) if "addresses" in one else list(filter(None, [one.address("address")]))
        one.require("port", "Write the port that the clients use; 0, every port, needs persistence.")
        port = one.integer("port", (0, PORTS[1]), 80)
        if addresses:
            text = str(one.values["addresses"]) if "addresses" in one else addresses[0]
            found.append(DeclaredEndpoint(text, port, 0, addresses))
    if entry.values["endpoints"] == []:
        entry.problem("no endpoints.", "Write {address: 192.0.2.10, port: 80} or {fwmark: 1}.")
    return found


def _range(entry: Entry) -> list[str]:
    """All addresses of a range as keepalived spells it: 192.0.2.10-20, 2001:db8::10-1f or two whole addresses."""
    value = entry.values["addresses"]
    found = _RANGE.fullmatch(value) if isinstance(value, str) else None
    first = ip(found["first"]) if found else ""
    last = ""
    if found and first:
        separator = "." if family(first) == "ipv4" else ":"
        last = ip(found["last"]) or ip(found["first"].rpartition(separator)[0] + separator + found["last"])
    if not last or family(first) != family(last):
        entry.problem(f"addresses {quote(value)} is not a range.", "Write 192.0.2.10-20, or two whole addresses.")
        return []
    low, high = int(ipaddress.ip_address(first)), int(ipaddress.ip_address(last))
    if not 0 <= high - low < LARGEST_RANGE:
        entry.problem(
            f"addresses {value} is not a range of up to {LARGEST_RANGE} addresses, lowest first.",
            "Write the lower address first, or use a firewall mark for so many.",
        )
        return []
    kind = type(ipaddress.ip_address(first))
    return [str(kind(number)) for number in range(low, high + 1)]


def _scheduler_flags(entry: Entry) -> list[str]:
    before = len(entry.problems.found)
    flags = [entry.problems.choice(entry.item, "scheduler_flags", one, FLAGS) for one in entry.items("scheduler_flags")]
    # What stands in for an unknown flag would be a second error.
    return flags if len(entry.problems.found) == before else []


def _netmask(entry: Entry) -> str:
    """An IPv4 netmask, or for IPv6 a prefix length."""
    value = entry.values.get("persistence_netmask")
    if value is None:
        return ""
    prefix = whole(value)
    if prefix is not None:
        if 1 <= prefix <= 128:
            return str(prefix)
    elif isinstance(value, str) and "." in value:
        try:
            if "/" not in value and ipaddress.ip_network(f"0.0.0.0/{value}").netmask == ipaddress.ip_address(value):
                return value
        except ValueError:
            pass
    entry.problem(
        f"persistence_netmask {quote(value)} is not a netmask.", "Write 255.255.255.0, or for IPv6 a prefix length: 64."
    )
    return ""


def _tunnel(entry: Entry, forwarding: str) -> Tunnel:
    stray = [key for key in _TUNNEL_KEYS if key in entry]
    if forwarding != "tun" and stray:
        entry.problem(f"{stray[0]} with forwarding {forwarding}.", "Remove it, or write forwarding: tun.")
    kind = entry.choice("tunnel_type", TUNNEL_TYPES, "ipip")
    port = entry.integer("tunnel_port", PORTS, 0)
    checksum = entry.choice("tunnel_checksum", TUNNEL_CHECKSUMS, "none")
    if forwarding == "tun" and (kind == "gue") != bool(port):
        entry.problem(
            f"a tunnel of type {kind} {'needs a' if kind == 'gue' else 'has no'} port.",
            "Set tunnel_port with tunnel_type: gue, and only there.",
        )
    if checksum != "none" and (kind == "ipip" or (kind, checksum) == ("gre", "remcsum")):
        entry.problem(f"a tunnel of type {kind} has no {checksum}.", "Remove tunnel_checksum, or use tunnel_type: gue.")
    return Tunnel(kind, port, checksum)


def _sorry_server(entry: Entry, forwarding: str, tunnel: Tunnel, hosts: Hosts) -> DeclaredSorryServer | None:
    value = entry.values.get("sorry_server")
    if value is None:
        if "sorry_server_inhibit" in entry:
            entry.problem("sorry_server_inhibit without a sorry_server.", "Name a sorry_server, or remove it.")
        return None
    values = hosts.server(value)
    label = f"{entry.item}, sorry_server"
    if not isinstance(values, dict) or not ("name" in values or "address" in values):
        entry.problems.add(label, "has neither name nor address.", "Write a host's name, or {address: 192.0.2.50}.")
        return None
    server = Entry(entry.problems, label, values, SORRY_SERVER_KEYS)
    address = server.address("address")
    own = server.choice("forwarding", FORWARDINGS, forwarding, FORWARDING_WORDS)
    return DeclaredSorryServer(
        item=label,
        name=_server_name(server) or address,
        address=address,
        port=server.integer("port", PORTS, 0),
        forwarding=own,
        tunnel=tunnel if own == forwarding and not any(key in server for key in _TUNNEL_KEYS) else _tunnel(server, own),
        inhibit=entry.boolean("sorry_server_inhibit", False),
    )


def _real_servers(entry: Entry, hosts: Hosts, usual_check: str) -> list[DeclaredRealServer]:
    value = hosts.listed(entry.values.get("real_servers"))
    if value is not None and not isinstance(value, list):
        entry.problem("real_servers is not a list.", "Write real_servers: [web1, web2].")
        value = None
    servers, before = [], len(entry.problems.found)
    for values in (each for one in (hosts.web if value is None else value) for each in hosts.servers(one)):
        named = isinstance(values, dict) and isinstance(values.get("name", values.get("address")), str)
        if not named:
            remedy = "Write a host's name, {name: web1, weight: 2}, or {address: 192.0.2.21}."
            entry.problem(f"real server {quote(values)} has no name.", remedy)
            continue
        label = f"{entry.item}, real server {values.get('name', values.get('address'))}"
        server = Entry(entry.problems, label, values, REAL_SERVER_KEYS)
        address = server.address("address")
        servers.append(
            DeclaredRealServer(
                item=label,
                name=_server_name(server) or address,
                address=address,
                port=server.integer("port", PORTS, 0),
                **read_settings(server, ServerSettings),
                virtual_host=read_virtual_host(server),
                checks=read_checks(server, usual_check),
                raw=read_raw(server),
            )
        )
    if value is not None and not servers and len(entry.problems.found) == before:
        entry.problem("no real servers.", "Name hosts in real_servers, or a group that has some.")
    return servers


def _server_name(entry: Entry) -> str:
    """It stands in a comment of keepalived.conf, and must not end it."""
    name = entry.values.get("name", "")
    if isinstance(name, str) and name.isprintable():
        return name
    entry.problem(f"name {quote(name)} is not a name.", CORRECT)
    return ""
