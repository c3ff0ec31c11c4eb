# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Rules of virtual services. Most refuse what keepalived would silently put right or leave out."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from ....module_utils._problems import Problem
from ..._suggestions import meant
from ..declared.declaration import Declaration
from ..declared.fields import names
from ..declared.protocols import HTTPS
from ..declared.services import DeclaredService
from ..model import CHECKED_OVER, Check, endpoint, family
from .findings import give_address, same_names, shared_values, spoken, spoken_family

# A name server answers on the same port over both.
_EITHER = ("dns",)


def service_names_differ(declared: Declaration) -> Iterator[Problem]:
    yield from same_names("service", ((service.item, service.name) for service in declared.services))


def endpoints_differ(declared: Declaration) -> Iterator[Problem]:
    claims = [
        (service.item, f"{endpoint(address, port)}/{service.protocol}")
        for service in declared.services
        for address, port in service.offers()
    ]
    marks = [
        (service.item, f"mark {mark} of {spoken(service.family)}")
        for service in declared.services
        for mark in filter(None, [service.fwmark, *(one.fwmark for one in service.endpoints)])
    ]
    for claimed, items in shared_values([*claims, *marks]):
        yield Problem(
            names(dict.fromkeys(items)),
            f"{claimed} is declared {len(items)} times.",
            "Declare each address, port and protocol once.",
        )


def groups_hold_what_belongs_together(declared: Declaration) -> Iterator[Problem]:
    for service in declared.services:
        marks = [one for one in service.endpoints if one.fwmark]
        addressed = [one for one in service.endpoints if one.addresses]
        if marks and addressed:
            yield Problem(
                service.item,
                "endpoints has both marks and addresses.",
                "Make a service of each: the port of a real server belongs to an address and not to a mark.",
            )
        families = list(dict.fromkeys(family(one.addresses[0]) for one in addressed))
        if len(families) > 1:
            yield Problem(
                service.item,
                "endpoints has addresses of both families.",
                "Make a service of each family, with real servers of that family.",
            )
        ports = list(dict.fromkeys(one.port for one in addressed))
        if len(ports) > 1:
            yield Problem(
                service.item,
                f"endpoints has the ports {names(map(str, ports))}.",
                "Make a service of each port: the real servers' port is one.",
            )


def every_port_needs_persistence(declared: Declaration) -> Iterator[Problem]:
    for service in declared.services:
        if 0 in service.ports and not service.marked() and not service.persistence_timeout:
            yield Problem(
                service.item,
                "port 0, which is every port, without persistence.",
                "Set persistence_timeout, or name the ports.",
            )


def persistence_is_whole(declared: Declaration) -> Iterator[Problem]:
    for service in declared.services:
        mask = service.persistence_netmask
        if not service.persistence_timeout:
            for key, value in (("netmask", mask), ("engine", service.persistence_engine)):
                if value:
                    yield Problem(
                        service.item,
                        f"persistence_{key} without persistence_timeout.",
                        f"Set persistence_timeout, or remove persistence_{key}.",
                    )
        if mask and ("." in mask) != (service.family == "ipv4"):
            right = "a netmask: 255.255.255.0" if service.family == "ipv4" else "a prefix length: 64"
            yield Problem(
                service.item,
                f"persistence_netmask {mask} for an {spoken(service.family)} service.",
                f"Write {right}.",
            )
        if service.persistence_engine and not service.marked() and service.protocol != "udp":
            yield Problem(
                service.item,
                f"persistence_engine {service.persistence_engine} with protocol {service.protocol}.",
                "Remove it: the kernel reads SIP in UDP only.",
            )


def scheduler_flags_are_the_schedulers(declared: Declaration) -> Iterator[Problem]:
    for service in declared.services:
        for flag in service.scheduler_flags:
            if flag[:2] in ("sh", "mh") and flag[:2] != service.scheduler:
                yield Problem(
                    service.item,
                    f"flag {flag} with scheduler {service.scheduler}.",
                    f"Remove it, or use scheduler: {flag[:2]}.",
                )


def one_packet_needs_udp(declared: Declaration) -> Iterator[Problem]:
    for service in declared.services:
        if service.one_packet and (service.marked() or service.protocol != "udp"):
            protocol = "a firewall mark" if service.marked() else f"protocol {service.protocol}"
            yield Problem(
                service.item, f"one_packet with {protocol}.", "Remove it, or use protocol: udp with an address."
            )


def quorum_can_be_met(declared: Declaration) -> Iterator[Problem]:
    for service in declared.services:
        total = sum(server.weight for server in service.real_servers)
        if service.real_servers and service.quorum > max(1, total):
            yield Problem(
                service.item,
                f"quorum {service.quorum} is more than the real servers' weights together ({total}).",
                f"Set quorum to {max(1, total)} or less, or raise the weights.",
            )
        if service.hysteresis and service.hysteresis >= service.quorum:
            yield Problem(
                service.item,
                f"hysteresis {service.hysteresis} is not less than quorum {service.quorum}.",
                "Lower hysteresis: quorum is lost below quorum - hysteresis.",
            )


def real_servers_are_known_once(declared: Declaration) -> Iterator[Problem]:
    hosts = set(declared.hosts)
    for service in declared.services:
        seen = Counter(server.name for server in service.real_servers)
        for server in service.real_servers:
            count = seen.pop(server.name, 0)
            if count and not server.address and server.name not in hosts:
                yield _stranger(declared, service.item, "real server ", server.name)
            if count > 1:
                yield Problem(
                    service.item,
                    f"real server {server.name} is named twice.",
                    "A host has one port in a service. Make a service of each, or spread over them with nginx_pools."
                    if len({one.port for one in service.real_servers if one.name == server.name}) > 1
                    else "Name it once; use weight for a larger share.",
                )
        stated = [(server.name, declared.server_address(service, server)) for server in service.real_servers]
        for address, held_by in shared_values((name, address) for name, address in stated if address):
            distinct = list(dict.fromkeys(held_by))
            # Hosts of one address are reported where the hosts are.
            if len(distinct) > 1 and any(server.address == address for server in service.real_servers):
                yield Problem(
                    service.item,
                    f"real servers {names(distinct)} have the same address {address}.",
                    "Name it once; use weight for a larger share.",
                )


def _stranger(declared: Declaration, item: str, kind: str, name: str) -> Problem:
    if name in declared.elsewhere:
        remedy = "Name hosts of this cluster. A group stands for those that it has here: real_servers: web."
        return Problem(item, f"{kind}{name} belongs to another cluster.", remedy)
    if set(name) & set("[*!&"):
        return Problem(item, f"{kind}{name} is a pattern.", "Write the hosts' names, or that of a group.")
    short = {one.lower().partition(".")[0]: one for one in [*declared.hosts, *declared.other_groups]}
    near = short.get(meant(name.partition(".")[0], short, 0.8))
    remedy = f"Did you mean {near}?" if near else "Add the host, or correct its name."
    return Problem(item, f"{kind}{name} is not in the inventory.", f"{remedy} Others are written {{address: ...}}.")


def sorry_server_is_apart(declared: Declaration) -> Iterator[Problem]:
    hosts = set(declared.hosts)
    for service in declared.services:
        sorry = service.sorry_server
        if sorry is None:
            continue
        if not sorry.address and sorry.name not in hosts:
            yield _stranger(declared, sorry.item, "", sorry.name)
        address = declared.server_address(service, sorry)
        for server in service.real_servers:
            if address and address == declared.server_address(service, server):
                yield Problem(
                    sorry.item,
                    f"{sorry.name} is real server {server.name}.",
                    "Choose another host: when it is needed, the real servers are gone.",
                )


def ports_fit_the_forwarding(declared: Declaration) -> Iterator[Problem]:
    """DR and TUN hand over the packet as it is: keepalived would silently use the service's port."""
    for service in declared.services:
        if service.marked():
            yield from _no_ports(service)
            continue
        for port in service.ports:
            wrong = [server for server in service.real_servers if server.port not in (0, port)]
            if wrong and service.forwarding != "nat":
                theirs = ", ".join(dict.fromkeys(str(server.port) for server in wrong))
                needs = f"{service.forwarding.upper()} needs the real servers' port ({theirs})"
                yield _unequal(
                    service.item, needs, names(server.name for server in wrong), port, _apart(declared, service)
                )
            elif wrong and not port:
                yield _no_port_of_its_own(service, names(server.name for server in wrong), "every port")
            sorry = service.sorry_server
            if sorry and sorry.port not in (0, port) and sorry.forwarding != "nat":
                needs = f"{sorry.forwarding.upper()} needs its port ({sorry.port})"
                yield _unequal(sorry.item, needs, sorry.name, port, True)


def _apart(declared: Declaration, service: DeclaredService) -> bool:
    """Whether no director serves it, so that a remedy may name NAT or a tunnel."""
    return all(server.name not in declared.directors for server in service.real_servers)


def _unequal(item: str, needs: str, which: str, port: int, or_nat: bool) -> Problem:
    return Problem(
        item,
        f"{needs} to equal the service's port ({port}).",
        f"Remove the port of {which}{', or write forwarding: nat' if or_nat else ''}.",
    )


def _no_ports(service: DeclaredService) -> Iterator[Problem]:
    servers = [server.name for server in service.real_servers if server.port and service.forwarding != "nat"]
    if service.sorry_server and service.sorry_server.port and service.sorry_server.forwarding != "nat":
        servers.append(service.sorry_server.name)
    if servers:
        yield _no_port_of_its_own(service, names(servers), "a firewall mark")


def _no_port_of_its_own(service: DeclaredService, which: str, what: str) -> Problem:
    return Problem(
        service.item,
        f"a port of {which}, in a service of {what}.",
        "Remove it: packets keep the port that they came with. Checks name theirs.",
    )


def address_families_agree(declared: Declaration) -> Iterator[Problem]:
    for service in declared.services:
        router = declared.router_of(service)
        addresses = service.addresses()
        if addresses:
            subject = f"address {addresses[0]} is {spoken_family(addresses[0])}"
        elif service.marked():
            subject = f"it is {spoken(service.family)}"
        else:
            continue
        stated = [(server.name, server.address) for server in service.real_servers if service.forwarding != "tun"]
        sorry = service.sorry_server
        if sorry and sorry.forwarding != "tun":
            stated.append((sorry.name, sorry.address))
        # Those a router states are checked there.
        speaking = [name for name in declared.directors if not (router and name in router.addresses)]
        wanted = [("director", name, "") for name in speaking]
        wanted += [("real server", name, address) for name, address in stated]
        for kind, name, own in wanted:
            known = [own] if own else declared.addresses_of(name)
            if known and all(family(address) != service.family for address in known):
                escape = ", or forwarding: tun" if kind == "real server" and _apart(declared, service) else ""
                yield Problem(
                    service.item,
                    f"{subject}, {kind} {name} ({known[0]}) is {spoken_family(known[0])}.",
                    f"{give_address(name, service.family)}{escape}.",
                )


def thresholds_are_in_order(declared: Declaration) -> Iterator[Problem]:
    for server in declared.real_servers():
        if server.lower_threshold and server.lower_threshold > server.upper_threshold:
            yield Problem(
                server.item,
                f"lower_threshold {server.lower_threshold} is more than upper_threshold {server.upper_threshold}.",
                "Lower it: the server is used again below lower_threshold, and paused from upper_threshold on.",
            )


def checks_know_their_port(declared: Declaration) -> Iterator[Problem]:
    for item, service, check in _checks(declared):
        over = CHECKED_OVER.get(check.type)
        if over is None or check.port:
            continue
        if service.marked() or 0 in service.ports:
            what = "a firewall mark" if service.marked() else "every port"
            yield Problem(
                item,
                f"a service of {what}, and its {check.type} check names no port.",
                "Name the port to check, for example check: {type: tcp, port: 80}.",
            )
        elif service.protocol != "tcp" and service.default_check and item == service.item:
            example = "{type: dns, query_name: example.org}" if service.ports == [53] else "{type: ping}"
            yield Problem(
                item, f"no check, and {service.protocol.upper()} has no default.", f"Write one: check: {example}."
            )
        elif over != service.protocol and check.type not in _EITHER:
            yield Problem(
                item,
                f"its {check.type} check goes over {over.upper()}, and the service is {service.protocol.upper()}.",
                "Name the port to check, or choose another check.",
            )


def https_is_spoken(declared: Declaration) -> Iterator[Problem]:
    """Else browsers meet plain HTTP there. Whoever writes a check has said what the servers speak."""
    for service in declared.services:
        if not service.default_check or not service.speaks_http(HTTPS):
            continue
        plain = [
            server.name
            for server in service.real_servers
            if server.name in declared.web
            and not server.checks
            and HTTPS in {service.real_port(server, port) for port in service.ports}
            and HTTPS not in declared.tls_ports.get(server.name, ())
        ]
        if plain:
            yield Problem(
                service.item,
                f"port {HTTPS}, and no site of nginx is known to speak TLS there on {names(plain)}.",
                "Give one of nginx_sites tls. "
                "If only the run knows them, write check: https; for another daemon, http: false.",
            )


def checks_name_what_exists(declared: Declaration) -> Iterator[Problem]:
    files = [file.name for file in declared.files]
    sessions = [session.name for session in declared.bfd]
    for item, _service, check in _checks(declared):
        for kind, name, known, variable in (
            ("track file", check.track_file, files, "ha_web_track_files"),
            ("BFD session", check.bfd, sessions, "ha_web_bfd"),
        ):
            if name and name not in known:
                yield Problem(item, f"{kind} {name} is not declared.", f"Declare it in {variable}.")


def server_name_indication_has_a_name(declared: Declaration) -> Iterator[Problem]:
    hosts = {server.item: server.virtual_host for server in declared.real_servers()}
    for item, service, check in _checks(declared):
        named = check.virtual_host or hosts.get(item) or service.virtual_host
        if check.sni and not named and not all(url.virtual_host for url in check.urls):
            yield Problem(item, "sni without a name to indicate.", "Set virtual_host.")


def _checks(declared: Declaration) -> Iterator[tuple[str, DeclaredService, Check]]:
    """Every check where it is declared: of a service, or of one of its real servers."""
    for service in declared.services:
        for check in service.checks:
            yield service.item, service, check
        for server in service.real_servers:
            for check in server.checks:
                yield server.item, service, check
