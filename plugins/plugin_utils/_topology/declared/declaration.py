# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""All that the inventory declares: the result of the first stage."""

from __future__ import annotations

from dataclasses import dataclass, field

from ..model import FailoverMail, LvsTimeouts, NotifyFifo, Script, TrackFile, TrackProcess, family
from ..storage.declared import DeclaredShare
from ..tiers import TIERS
from .routers import DeclaredRouter, DeclaredSyncDaemon, DeclaredSyncGroup
from .services import DeclaredRealServer, DeclaredService, DeclaredSorryServer
from .tracking import DeclaredBfd

DEFAULT_MONITOR_PORT = 9443


@dataclass
class Declaration:
    # The hosts of each tier that is a group of the inventory.
    groups: dict[str, list[str]]
    hosts: list[str]
    # Those that cluster-wide variables are read from.
    members: list[str] = field(default_factory=list)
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
    # Whether the inventory sets the session store, the interface of the VIPs, and applications.
    sessions_declared: bool = False
    interface_declared: bool = False
    applications_declared: bool = False
    warnings: list[str] = field(default_factory=list)
    addresses: dict[str, str] = field(default_factory=dict)
    second_addresses: dict[str, str] = field(default_factory=dict)
    priorities: dict[str, int] = field(default_factory=dict)
    vip: str = ""
    services: list[DeclaredService] = field(default_factory=list)
    # By host, where its nginx speaks TLS.
    tls_ports: dict[str, set[int]] = field(default_factory=dict)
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
    sync_daemon: DeclaredSyncDaemon = field(default_factory=DeclaredSyncDaemon)
    lvs_timeouts: LvsTimeouts = field(default_factory=LvsTimeouts)
    share_root: str = ""
    shares: list[DeclaredShare] = field(default_factory=list)
    # Of the opcode cache's control page; 0 where there is none.
    eaccelerator_port: int = 0
    # The Graphic Monitor: the hosts that have its page; management addresses that differ from the others.
    monitored: bool = True
    monitor_port: int = DEFAULT_MONITOR_PORT
    monitors: list[str] = field(default_factory=list)
    management: dict[str, str] = field(default_factory=dict)
    mail: FailoverMail | None = None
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
    def director_routers(self) -> list[DeclaredRouter]:
        return [router for router in self.routers if not router.own_hosts]

    def tiers(self) -> dict[str, list[str]]:
        """The hosts of each tier."""
        routers = dict.fromkeys(host for router in self.routers for host in router.hosts if host not in self.directors)
        hosts = {**self.groups, "servers": self.other_servers(), "routers": list(routers)}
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

    def other_servers(self) -> list[str]:
        """The hosts that serve, and are no web servers. A director that is only a sorry server is its owner's."""
        named = [server.name for service in self.services for server in service.real_servers]
        named += [name for service in self.services for name in service.hosts() if name not in self.directors]
        web = set(self.web)
        return [name for name in dict.fromkeys(named) if name in self.addresses and name not in web]

    def watchers(self) -> list[str]:
        """The hosts that look at all others for the Graphic Monitor. Directors ask each other, too."""
        return list(dict.fromkeys([*self.monitors, *self.directors])) if self.monitored else []


def by_rank(place: int) -> int:
    """The priority of the first, second, third host of a virtual router."""
    return max(1, 200 - 10 * place)
