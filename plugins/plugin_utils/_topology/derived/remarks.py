# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What is no error. Warnings are of what is probably not meant; notes, of what is left to the user."""

from __future__ import annotations

from collections.abc import Iterator

from ..declared.declaration import Declaration
from ..declared.fields import RENTED, names
from ..declared.networks import Networks
from ..declared.protocols import HTTPS, NOT_HTTP, SMTP
from ..declared.services import DeclaredService

_WEIGHTED = {"rr": "wrr", "lc": "wlc"}
# They send a client to the same server each time.
_STEADY = ("sh", "mh", "fo")
_DEAF = {"http": {*NOT_HTTP}, "https": {80, *NOT_HTTP}, "smtp": {80, HTTPS, *NOT_HTTP} - {*SMTP}}
_PREFIX = "If it is one network, write ha_web_vip or a director's ha_web_address with its prefix length."


def warnings(declared: Declaration) -> Iterator[str]:
    networks = Networks(declared)
    if routed := networks.routed(surely=False):
        yield (
            f"{names(routed)}: probably not in the directors' network, and direct routing crosses no router. "
            f"Write forwarding: tun in their services. {_PREFIX}"
        )
    yield from dict.fromkeys(_of_routers(declared, networks))
    yield from declared.warnings
    translated = {
        declared.server_address(service, server)
        for service in declared.services
        for server in (*service.real_servers, service.sorry_server)
        if server and service.translated()
    }
    for gateway in declared.nat_gateways:
        if not any(networks.neighbours(gateway, address) for address in translated):
            yield (
                f"ha_web_nat_gateway: {gateway} is probably not in the real servers' network. "
                "Choose one that is, or write their ha_web_address with its prefix length."
            )
    for service in declared.services:
        found = dict.fromkeys((*_of_weights(service), *_of_servers(declared, service), *_of_checks(service)))
        yield from (f"{service.item}: {words}" for words in found)


def _of_routers(declared: Declaration, networks: Networks) -> Iterator[str]:
    """The database has its own warning."""
    for router in (one for one in declared.routers if declared.database.vip not in one.listed()):
        (first, address), *others = ((name, declared.sender(router, name)) for name in router.hosts)
        if apart := [f"{name} ({its})" for name, its in others if not networks.neighbours(address, its)]:
            yield (
                f"{names(apart)}: probably not in the network of {first} ({address}), and a VIP moves only within one. "
                f"Set ha_web_address to addresses of one network. {_PREFIX} {RENTED}"
            )


def _of_weights(service: DeclaredService) -> Iterator[str]:
    weights = [server.weight for server in service.real_servers]
    if service.scheduler in _WEIGHTED and len(set(weights) - {0}) > 1:
        yield f"scheduler {service.scheduler} ignores weights. Write scheduler: {_WEIGHTED[service.scheduler]}."
    if sum(weights) < (needed := service.quorum + service.hysteresis):
        yield f"it serves when the weights add up to {needed}, and all together are {sum(weights)}. Raise them."


def _of_servers(declared: Declaration, service: DeclaredService) -> Iterator[str]:
    web = {declared.addresses[name]: name for name in declared.web}
    hidden = [
        web[one.address] for one in service.real_servers if one.address in web and one.name not in declared.addresses
    ]
    if hidden:
        yield f"a server with an address is not prepared for the service. Name {names(hidden)} in real_servers instead."
    if HTTPS in service.ports and service.speaks_http(HTTPS):
        for server in service.real_servers:
            port, asked = (
                service.real_port(server, HTTPS),
                {one.type for one in server.checks or service.checks if not one.port},
            )
            if port in declared.tls_ports.get(server.name, ()) or "https" in asked:
                continue
            if server.name in declared.web:
                yield f"clients of port {HTTPS} meet nginx without TLS. Give one of nginx_sites tls, at port {port}."
            elif "http" in asked:
                yield f"port {HTTPS} is checked in plain HTTP. Give it a service of its own, with check: https."


def _of_checks(service: DeclaredService) -> Iterator[str]:
    """A check without a port is made at each port of its service."""
    if service.default_check or service.http or any(server.port for server in service.real_servers):
        return
    for kind in (check.type for check in service.checks if not check.port):
        for port in set(service.ports) & _DEAF.get(kind, set()):
            yield (
                f"its {kind} check is made at port {port}, which has another protocol. "
                "Give that port a service of its own, with check: tcp."
            )


def notes(declared: Declaration) -> Iterator[str]:
    web = set(declared.web)
    http = [service for service in declared.services if any(map(service.speaks_http, service.ports))]
    if not declared.sessions_declared and any(
        sum(server.name in web for server in service.real_servers) > 1
        for service in http
        if not service.persistence_timeout and service.scheduler not in _STEADY
    ):
        # Behind proxies a client has no address of its own.
        other = "" if declared.proxies_declared else ", or persistence_timeout"
        yield f"each web server has its own PHP sessions. To keep logins, set php_sessions{other}."
    for service in http:
        others = [server.name for server in service.real_servers if server.name not in web and not server.checks]
        if service.default_check and others:
            yield f"{names(others)} must answer /health with 200. Otherwise give {service.name} a check."
    if marked := [service.name for service in declared.services if service.marked()]:
        yield f"your own packet filter on the directors must set the mark of {names(marked)}."
    if not declared.interface_declared and not declared.routers_declared:
        networks = Networks(declared)
        vips = dict.fromkeys(address for service in declared.services for address in service.addresses()[:1])
        if far := [vip for vip in vips if not networks.reach(vip)]:
            yield (
                f"the directors' network seems not to have {names(far)}. Route it there, or set keepalived_interface. "
                f"{RENTED}"
            )
