# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""All that the inventory declares: the result of the first stage."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cached_property
from itertools import count
from typing import Any

from ....module_utils._application.model import Application
from ..._backup.declaration import Declared as DeclaredBackup
from ..database.declared import DeclaredDatabase
from ..model import (
    FailoverMail,
    LvsTimeouts,
    NotifyFifo,
    Overlay,
    Script,
    SyncDaemon,
    TrackFile,
    TrackProcess,
    Vip,
    family,
)
from ..storage.declared import DeclaredShare
from ..tiers import TIERS
from .routers import DeclaredRouter, DeclaredSyncGroup, interface_address
from .services import DeclaredRealServer, DeclaredService, DeclaredSorryServer
from .tracking import DeclaredBfd

DEFAULT_MONITOR_PORT = 9443
DEFAULT_STATUS_PORT = 8850


@dataclass
class Declaration:
    # The hosts of each tier that is a group of the inventory.
    groups: dict[str, list[str]]
    hosts: list[str]
    # Further hosts that use a tier, and so need an address.
    clients: list[str] = field(default_factory=list)
    retired: list[str] = field(default_factory=list)
    outside: list[str] = field(default_factory=list)
    # Groups that have hosts, and no meaning here.
    other_groups: list[str] = field(default_factory=list)
    # Hosts of other clusters.
    elsewhere: list[str] = field(default_factory=list)
    # As written, perhaps with a prefix length: the addresses of hosts, and ha_web_vip.
    written: dict[str, list[str]] = field(default_factory=dict)
    written_vip: str = ""
    # Whether the inventory sets the session store, proxies in front, the interface of the VIPs, and applications.
    sessions_declared: bool = False
    proxies_declared: bool = False
    interface_declared: bool = False
    applications_declared: bool = False
    warnings: list[str] = field(default_factory=list)
    addresses: dict[str, str] = field(default_factory=dict)
    second_addresses: dict[str, str] = field(default_factory=dict)
    priorities: dict[str, int] = field(default_factory=dict)
    services: list[DeclaredService] = field(default_factory=list)
    # Whether the directors only move VIPs, and balance nothing.
    vips_alone: bool = False
    applications: list[Application] = field(default_factory=list)
    # The scheduled tasks of the cluster and of its applications, and who runs them without a database.
    tasks: list[dict[str, Any]] = field(default_factory=list)
    task_server: str = ""
    backup: DeclaredBackup | None = None
    # nginx_sites of the first web server, unchecked.
    sites: Any = None
    # By host, where its nginx speaks TLS, and where the others fetch its certificates by ACME.
    tls_ports: dict[str, set[int]] = field(default_factory=dict)
    acme_ports: dict[str, list[int]] = field(default_factory=dict)
    # Whether the user declares the directors' routers, or there is one for each address family.
    routers_declared: bool = False
    routers: list[DeclaredRouter] = field(default_factory=list)
    # The names of those whose hosts are wrong, which is reported.
    unread_routers: list[str] = field(default_factory=list)
    sync_groups: list[DeclaredSyncGroup] = field(default_factory=list)
    nat_gateways: list[str] = field(default_factory=list)
    scripts: list[Script] = field(default_factory=list)
    processes: list[TrackProcess] = field(default_factory=list)
    files: list[TrackFile] = field(default_factory=list)
    bfd: list[DeclaredBfd] = field(default_factory=list)
    fifo: NotifyFifo | None = None
    sync_daemon: SyncDaemon = field(default_factory=SyncDaemon)
    lvs_timeouts: LvsTimeouts = field(default_factory=LvsTimeouts)
    share_root: str = ""
    shares: list[DeclaredShare] = field(default_factory=list)
    database: DeclaredDatabase = field(default_factory=DeclaredDatabase)
    overlay: Overlay = field(default_factory=Overlay)
    # Of the opcode cache's control page; 0 where there is none.
    eaccelerator_port: int = 0
    # The Graphic Monitor: the hosts that have its page; management addresses that differ from the others.
    monitored: bool = True
    monitor_port: int = DEFAULT_MONITOR_PORT
    # Negative where it is not declared.
    status_port: int = -1
    quarantine: bool = True
    update_window: dict[str, Any] = field(default_factory=dict)
    monitors: list[str] = field(default_factory=list)
    management: dict[str, str] = field(default_factory=dict)
    mail: FailoverMail | None = None
    mail_queues: list[str] = field(default_factory=list)
    raw: list[str] = field(default_factory=list)
    # Those beside the others in keepalived.conf.
    blocks: list[str] = field(default_factory=list)

    @property
    def directors(self) -> list[str]:
        return self.groups["directors"]

    @property
    def web(self) -> list[str]:
        return self.groups["web"]

    @property
    def scheduled(self) -> bool:
        """Whether the web servers need the scheduler."""
        return bool(self.tasks) or any(one.workers or (one.cache and one.shared) for one in self.applications)

    @property
    def director_routers(self) -> list[DeclaredRouter]:
        return [router for router in self.routers if not router.own_hosts]

    def tiers(self) -> dict[str, list[str]]:
        """The hosts of each tier."""
        routers = dict.fromkeys(host for router in self.routers for host in router.hosts if host not in self.directors)
        hosts = {**self.groups, "servers": self.other_servers(), "routers": list(routers)}
        hosts |= {"database": self.database.members, "arbitrator": self.database.arbitrators}
        return {name: hosts[name] for name in TIERS}

    def tiers_by_host(self) -> dict[str, list[str]]:
        found: dict[str, list[str]] = {}
        for tier, hosts in self.tiers().items():
            for host in hosts:
                found.setdefault(host, []).append(tier)
        return found

    def addresses_of(self, host: str) -> list[str]:
        """The address the others reach the host at, and a second one where it has two."""
        return [known[host] for known in (self.addresses, self.second_addresses) if known.get(host)]

    def management_address(self, host: str) -> str:
        """Where the host is administered and looked at."""
        return self.management.get(host) or self.addresses[host]

    def address(self, host: str, wanted: str) -> str:
        """The host's address of this family, or an empty string."""
        return next((address for address in self.addresses_of(host) if family(address) == wanted), "")

    def server_address(self, service: DeclaredService, server: DeclaredRealServer | DeclaredSorryServer) -> str:
        """Where directors reach it; a tunnel may lead to an address of the other family."""
        return server.address or self.address(server.name, service.family) or self.addresses.get(server.name, "")

    def real_servers(self) -> list[DeclaredRealServer]:
        return [server for service in self.services for server in service.real_servers]

    def service_addresses(self) -> list[str]:
        """All that clients speak to."""
        return [address for service in self.services for address in service.addresses()]

    def trackable(self) -> dict[str, Sequence[Script | TrackProcess | TrackFile | DeclaredBfd]]:
        """What routers can track besides interfaces, by field of the topology."""
        return {"scripts": self.scripts, "processes": self.processes, "files": self.files, "bfd": self.bfd}

    def other_servers(self) -> list[str]:
        """The hosts that serve, and are no web servers. A director that is only a sorry server is its owner's."""
        named = [server.name for server in self.real_servers()]
        named += [name for service in self.services for name in service.hosts() if name not in self.directors]
        web = set(self.web)
        return [name for name in dict.fromkeys(named) if name in self.addresses and name not in web]

    def free_port(self, usual: int) -> int:
        """Return the first port from the usual one that no service and no page has."""
        taken = {port for service in self.services for port in service.ports}
        taken |= {self.monitor_port, self.eaccelerator_port}
        return next(port for port in count(usual) if port not in taken)

    def watchers(self) -> list[str]:
        """The hosts that look at all others for the Graphic Monitor. Directors ask each other, too."""
        return list(dict.fromkeys([*self.monitors, *self.directors])) if self.monitored else []

    def router_of(self, service: DeclaredService) -> DeclaredRouter | None:
        """The router a service names, or that lists its address, or that is the only one of its family.

        Never one with hosts of its own. Found once for all services, so ask only when the routers are read.
        """
        return self._routers_of_services[service.item]

    @cached_property
    def _routers_of_services(self) -> dict[str, DeclaredRouter | None]:
        return {service.item: self._find_router(service) for service in self.services}

    def _find_router(self, service: DeclaredService) -> DeclaredRouter | None:
        named = self.routers_by_name().get(service.router)
        if service.router and not (named and named.own_hosts):
            return named
        for router in self.director_routers:
            if not router.listed().keys().isdisjoint(service.addresses()):
                return router
        same = [router for router in self.director_routers if router.family == service.family]
        return same[0] if len(same) == 1 else None

    def routers_by_name(self) -> dict[str, DeclaredRouter]:
        return {router.name: router for router in self.routers}

    def vips(self, router: DeclaredRouter) -> list[Vip]:
        """The addresses of its services, in their order, and those that only it lists; spelt as it lists them."""
        services = [service for service in self.services if self.router_of(service) is router]
        served = {address: Vip(interface_address(address)) for service in services for address in service.addresses()}
        return list((served | router.listed()).values())

    def carrier(self, address: str) -> DeclaredRouter | None:
        """The router that lists an address as one of its vips."""
        return next((router for router in self.routers if address in router.listed()), None)

    def gateways(self, service: DeclaredService) -> list[str]:
        """The NAT gateways of its family that are always where the service is."""
        router = self.router_of(service)
        together = self._together(router) if router else []
        return [one for one in self.nat_gateways if family(one) == service.family and self.carrier(one) in together]

    def _together(self, router: DeclaredRouter) -> list[DeclaredRouter]:
        by_name = self.routers_by_name()
        for group in self.sync_groups:
            if router.name in group.routers:
                return [by_name[name] for name in group.routers if name in by_name]
        return [router]

    def sender(self, router: DeclaredRouter, host: str) -> str:
        """The address a host's adverts come from, empty where it has none of the family."""
        return router.addresses.get(host) or self.address(host, router.family)

    def ranks(self, router: DeclaredRouter) -> dict[str, int]:
        """The priority of each of its hosts."""
        if router.priorities:
            return router.priorities
        if router.master or router.own_hosts:
            order = sorted(router.hosts, key=lambda name: name != router.master)
            return {name: by_rank(order.index(name)) for name in router.hosts}
        return dict(self.priorities)


def by_rank(place: int) -> int:
    """The priority of the first, second, third host of a virtual router."""
    return max(1, 200 - 10 * place)
