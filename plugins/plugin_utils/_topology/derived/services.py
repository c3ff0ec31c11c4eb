# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Virtual services, one for each port, with the addresses, ports and checks of their servers."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from ....module_utils._track_paths import server_file
from ..declared.checks import UNTIMED
from ..declared.declaration import Declaration
from ..declared.protocols import FTP, plain_check
from ..declared.services import DeclaredRealServer, DeclaredService
from ..model import (
    Check,
    Endpoint,
    RealServer,
    ServerSettings,
    ServiceSettings,
    SorryServer,
    Tunnel,
    VirtualRouter,
    VirtualService,
    settings_of,
)
from .pages import name_pages


def virtual_service(
    declared: Declaration, service: DeclaredService, port: int, routers: list[VirtualRouter]
) -> VirtualService:
    http = service.speaks_http(port)
    if service.default_check and not http:
        service = replace(service, checks=[replace(plain_check(port), timeout=service.checks[0].timeout)])
    reached = [(server.name, service.real_port(server, port)) for server in service.real_servers]
    checks = _over_tls(declared, _inherit_times(service.checks, service.checks[0]), reached, service.virtual_host)
    checks = name_pages(checks, service.name, port)
    servers = [_real_server(declared, service, server, port) for server in service.real_servers]
    # A server is removed by whichever of its checks is first to notice.
    timed = [[check for check in server.checks or checks if check.type not in UNTIMED] for server in servers]
    router = declared.router_of(service)
    if len(declared.directors) > 1:
        heartbeat = _heartbeat(min(routers, key=lambda one: one.failover_s))
        servers = [replace(one, heartbeat=heartbeat) if one.name in declared.directors else one for one in servers]
    gateways = declared.gateways(service) if service.translated() else []
    return VirtualService(
        **settings_of(service, ServiceSettings),
        port=port,
        protocol="" if service.marked() else service.protocol,
        real_servers=servers,
        check=checks[0],
        checks=checks,
        ejection_s=_slowest([min((check.ejection_s for check in own), default=0.0) for own in timed]),
        ejection_refused_s=_slowest([min((check.ejection_refused_s for check in own), default=0.0) for own in timed]),
        ejection_content_s=_slowest([check.ejection_s for own in timed for check in own]),
        endpoints=[Endpoint(**settings_of(one, Endpoint)) for one in service.endpoints],
        router=router.name if router else "",
        nat_gateway=next(iter(gateways), ""),
        sorry_server=_sorry_server(declared, service, port),
        http=http,
        passive_ports=service.passive_ports if port == FTP else [],
    )


def _heartbeat(router: VirtualRouter) -> Check:
    """Three pings are lost in the time that a failover takes. A kernel answers them, however busy its host is."""
    retries, delay = 2, 0.01
    timeout = max(0.05, round((router.failover_s - router.advert_int_s - retries * delay) / (retries + 1), 3))
    return Check("ping", "", 0, router.advert_int_s, timeout, retries, delay, own_times=True)


def _inherit_times(checks: list[Check], first: Check) -> list[Check]:
    """Mark the checks whose times are not those of the service, where keepalived takes no 0 for retries."""

    def times(check: Check) -> tuple[float, ...]:
        return check.interval, check.timeout, check.retries, check.retry_delay

    return [
        replace(check, own_times=(times(check) != times(first) or not check.retries) and check.type not in UNTIMED)
        for check in checks
    ]


def _over_tls(declared: Declaration, checks: list[Check], reached: list[tuple[str, int]], host: str) -> list[Check]:
    """Checks in HTTP speak TLS where nginx does: it refuses all else there."""

    def meets_tls(check: Check) -> bool:
        return any((check.port or port) in declared.tls_ports.get(name, ()) for name, port in reached)

    return [
        replace(check, type="https", sni=bool(check.virtual_host or host))
        if check.type == "http" and meets_tls(check)
        else check
        for check in checks
    ]


def _slowest(bounds: list[float]) -> float:
    return round(max(bounds, default=0.0), 4)


def _real_server(declared: Declaration, service: DeclaredService, server: DeclaredRealServer, port: int) -> RealServer:
    address = declared.server_address(service, server)
    real_port = service.real_port(server, port)
    host = server.virtual_host or service.virtual_host
    checks = _over_tls(declared, _inherit_times(server.checks, service.checks[0]), [(server.name, real_port)], host)
    return RealServer(
        **settings_of(server, ServerSettings),
        address=address,
        port=real_port,
        checks=name_pages(checks, service.name, port, server.name),
        track_file=server_file(service.name, server.name, address),
    )


def _sorry_server(declared: Declaration, service: DeclaredService, port: int) -> SorryServer | None:
    server = service.sorry_server
    if server is None:
        return None
    reached = replace(server, address=declared.server_address(service, server), port=service.real_port(server, port))
    return SorryServer(**settings_of(reached, SorryServer))


class Serving(NamedTuple):
    """Something that answers for a service."""

    name: str
    address: str
    port: int
    forwarding: str
    tunnel: Tunnel
    checks: list[Check]


def servers_of(service: VirtualService) -> Iterator[Serving]:
    for server in service.real_servers:
        checks = [*(server.checks or service.checks), *filter(None, [server.heartbeat])]
        yield Serving(server.name, server.address, server.port, service.forwarding, service.tunnel, checks)
    if service.sorry_server:
        sorry = service.sorry_server
        yield Serving(sorry.name, sorry.address, sorry.port, sorry.forwarding, sorry.tunnel, [])
