# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The normalised topology: what the roles, the audit and the summary read.

Everything here is stated, nothing is optional for its reader: defaults are applied, neighbours
computed, ports expanded. What does not apply is empty or 0. Names of fields are the interface of
the ha_web_topology fact. Times are seconds.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Sequence
from dataclasses import dataclass, field, fields
from typing import Any

from ...module_utils._ipvs.model import ENGINES, SCHEDULERS, SECONDS, THRESHOLDS, WEIGHTS
from ...module_utils._problems import Problem, report
from .._mariadb.accounts import Schema
from .tiers import Tier

FAMILIES = ("ipv4", "ipv6")
# By which a check speaks to a port. keepalived asks name servers over UDP.
CHECKED_OVER = {"http": "tcp", "https": "tcp", "tcp": "tcp", "smtp": "tcp", "udp": "udp", "dns": "udp"}


def _key(default: object, allowed: Sequence[object] = ()) -> dict[str, Any]:
    """Mark a field as a key of the inventory: a flag, a hook, a number within two bounds, or one of some words.

    Nothing else is needed to have it read, checked and passed on to the templates.
    """
    return {"default": default, "allowed": allowed}


@dataclass(frozen=True)
class Peer:
    name: str
    address: str


@dataclass(frozen=True)
class Director:
    name: str
    address: str
    priority: int
    peers: list[Peer]


@dataclass(frozen=True)
class Hook:
    """A command that keepalived runs; without a user, as the role's own user for scripts."""

    command: str = ""
    user: str = ""


@dataclass(frozen=True)
class Url:
    path: str
    statuses: list[str] = field(default_factory=list)
    digest: str = ""
    regex: str = ""
    regex_options: list[str] = field(default_factory=list)
    virtual_host: str = ""
    # Of the Page whose digest it is, where the digest is auto.
    page: str = ""


@dataclass(frozen=True)
class Check:
    """A health check. path and status are those of the first URL, empty and 0 where there is none."""

    type: str
    path: str = ""
    status: int = 0
    interval: float = 1.0
    timeout: float = 1.0
    retries: int = 1
    retry_delay: float = 0.2
    # The real server's, where it is 0.
    port: int = 0
    urls: list[Url] = field(default_factory=list)
    virtual_host: str = ""
    sni: bool = False
    # UDP: hexadecimal digits; a reply is wanted when it is stated or reply_required.
    payload: str = ""
    reply: str = ""
    reply_required: bool = False
    helo: str = ""
    query_type: str = ""
    query_name: str = ""
    script: Hook = field(default_factory=Hook)
    dynamic_weight: bool = False
    track_file: str = ""
    track_file_weight: int = 0
    bfd: str = ""
    raw: list[str] = field(default_factory=list)
    # Whether the times differ from those of the service's first check, which all others inherit.
    own_times: bool = False

    @property
    def ejection_s(self) -> float:
        """Bound on removing a server that no longer answers at all, or answers wrongly."""
        return self.ejection_refused_s + (self.retries + 1) * self.timeout

    @property
    def ejection_refused_s(self) -> float:
        """Bound on removing a server whose kernel refuses the connection."""
        return self.interval + self.retries * self.retry_delay


@dataclass(frozen=True)
class Tunnel:
    """What the kernel wraps a packet into; of no effect unless the forwarding is tun."""

    type: str = "ipip"
    port: int = 0
    checksum: str = "none"


@dataclass(frozen=True)
class ServerSettings:
    """What the topology says of a real server just as it was declared."""

    name: str
    weight: int = field(metadata=_key(1, WEIGHTS))
    upper_threshold: int = field(metadata=_key(0, THRESHOLDS))
    lower_threshold: int = field(metadata=_key(0, THRESHOLDS))
    inhibit_on_failure: bool = field(metadata=_key(False))
    notify_up: Hook = field(metadata=_key(Hook()))
    notify_down: Hook = field(metadata=_key(Hook()))
    virtual_host: str
    raw: list[str]


@dataclass(frozen=True)
class RealServer(ServerSettings):
    """Its checks are its own; where it has none, those of the service hold."""

    address: str
    port: int
    checks: list[Check]
    # Of the directors: what it holds is added to the weight. One for all ports of the service.
    track_file: str
    # Of a server that is a director too: it must leave the pool as fast as its VIPs leave it.
    heartbeat: Check | None = None


@dataclass(frozen=True)
class SorryServer:
    name: str
    address: str
    port: int
    forwarding: str
    tunnel: Tunnel
    inhibit: bool


@dataclass(frozen=True)
class PageServer:
    """Without a host it is asked for by its address."""

    name: str
    address: str
    port: int
    host: str


@dataclass(frozen=True)
class Page:
    """What a URL whose digest is auto shows, on all servers that it checks."""

    name: str
    type: str
    path: str
    statuses: list[str]
    sni: bool
    timeout: float
    retries: int
    retry_delay: float
    servers: list[PageServer]


@dataclass(frozen=True)
class Endpoint:
    """A member of a group: an address or range with a port, or a firewall mark."""

    address: str
    port: int
    fwmark: int


@dataclass(frozen=True)
class ServiceSettings:
    """What the topology says of a virtual service just as it was declared."""

    name: str
    address: str
    fwmark: int
    family: str
    forwarding: str
    tunnel: Tunnel
    scheduler: str = field(metadata=_key("wlc", SCHEDULERS))
    scheduler_flags: list[str]
    one_packet: bool = field(metadata=_key(False))
    persistence_timeout: int = field(metadata=_key(0, SECONDS))
    persistence_netmask: str
    persistence_engine: str = field(metadata=_key("", ENGINES))
    quorum: int = field(metadata=_key(1, (1, 2147483647)))
    hysteresis: int = field(metadata=_key(0, (0, 2147483647)))
    quorum_up: Hook = field(metadata=_key(Hook()))
    quorum_down: Hook = field(metadata=_key(Hook()))
    alpha: bool = field(metadata=_key(True))
    omega: bool = field(metadata=_key(False))
    inhibit_on_failure: bool = field(metadata=_key(False))
    virtual_host: str
    raw: list[str]


@dataclass(frozen=True)
class VirtualService(ServiceSettings):
    """A virtual server: of an address, of a firewall mark, or of all endpoints in a group of its name.

    Its port is 0 when it serves every port, and its protocol empty when a mark decides about it. check
    is the first of its checks.
    """

    port: int
    protocol: str
    real_servers: list[RealServer]
    check: Check
    checks: list[Check]
    ejection_s: float
    ejection_refused_s: float
    ejection_content_s: float
    endpoints: list[Endpoint]
    router: str
    nat_gateway: str
    sorry_server: SorryServer | None
    http: bool
    # Of FTP, the first and the last; empty where they are not known.
    passive_ports: list[int]


@dataclass(frozen=True)
class Vip:
    """An address a virtual router moves; of the router's own interface unless it names another."""

    address: str
    interface: str = ""
    label: str = ""
    scope: str = ""
    # Whether adverts list it. In the topology at least the first of a router is.
    advertised: bool = False

    @property
    def bare(self) -> str:
        """The address without its prefix length."""
        return self.address.partition("/")[0]


@dataclass(frozen=True)
class Route:
    to: str
    via: str
    interface: str
    table: str
    src: str
    metric: int


@dataclass(frozen=True)
class RoutingRule:
    source: str
    to: str
    fwmark: int
    table: str
    priority: int


@dataclass(frozen=True)
class Track:
    """Something watched; with weight 0 its failure is that of the router, else it changes the priority."""

    name: str
    weight: int


@dataclass(frozen=True)
class Tracking:
    interfaces: list[Track] = field(default_factory=list)
    scripts: list[Track] = field(default_factory=list)
    processes: list[Track] = field(default_factory=list)
    files: list[Track] = field(default_factory=list)
    bfd: list[Track] = field(default_factory=list)


@dataclass(frozen=True)
class Notify:
    master: Hook = field(default_factory=Hook)
    backup: Hook = field(default_factory=Hook)
    fault: Hook = field(default_factory=Hook)
    stop: Hook = field(default_factory=Hook)
    any: Hook = field(default_factory=Hook)


@dataclass(frozen=True)
class Member:
    """A host's part in a virtual router. Without an interface it is the role's keepalived_interface."""

    address: str
    interface: str
    priority: int
    peers: list[Peer]


@dataclass(frozen=True)
class RouterSettings:
    """What the topology says of a virtual router just as it was declared."""

    name: str
    # Whether it has hosts of its own. Then it carries no virtual service, and a director's standby does not move it.
    own_hosts: bool
    vrid: int
    version: int
    advert_int_s: float
    down_timer_adverts: int = field(metadata=_key(3, (1, 100)))
    mode: str = field(metadata=_key("unicast", ("unicast", "multicast")))
    authentication: str
    # Both are None where the role's variables decide.
    preempt: bool | None
    preempt_delay: float | None
    garp: dict[str, int]
    routes: list[Route]
    rules: list[RoutingRule]
    notify: Notify
    raw: list[str]


@dataclass(frozen=True)
class VirtualRouter(RouterSettings):
    """One VRRP instance: all its VIPs move together."""

    vips: list[str]
    priorities: dict[str, int]
    failover_s: float
    family: str
    members: dict[str, Member]
    addresses: list[Vip]
    track: Tracking


@dataclass(frozen=True)
class SyncGroup:
    name: str
    routers: list[str]
    track: Tracking
    notify: Notify
    raw: list[str]


@dataclass(frozen=True)
class Script:
    name: str
    script: Hook
    interval: int
    timeout: int
    weight: int
    rise: int
    fall: int
    init_fail: bool


@dataclass(frozen=True)
class TrackProcess:
    name: str
    process: str
    weight: int
    quorum: int
    delay: float


@dataclass(frozen=True)
class TrackFile:
    name: str
    file: str
    weight: int
    initial: int


@dataclass(frozen=True)
class Bfd:
    """A BFD session; neighbor and source by director."""

    name: str
    neighbors: dict[str, str]
    sources: dict[str, str]
    interval_s: float
    idle_interval_s: float
    multiplier: int
    passive: bool
    weight: int


@dataclass(frozen=True)
class NotifyFifo:
    """The user owns it. The script, if any, reads it: keepalived starts it with the path as its last argument."""

    path: str
    user: str
    script: Hook


@dataclass(frozen=True)
class LvsTimeouts:
    """Seconds that IPVS keeps the entry of a connection without traffic; 0 leaves the kernel's."""

    tcp: int = 0
    # Entries of connections that have ended count a little for wlc: while the others still have two minutes of them,
    # a server that has just returned would get every new connection. And a director that takes a VIP over sends packets
    # from a source port that is used again to the server of the old entry.
    tcpfin: int = 10
    udp: int = 0


@dataclass(frozen=True)
class SyncDaemon:
    """The kernel's synchronisation of connections.

    It follows a virtual router: the master sends, the others receive. Without one every director does both.
    """

    enabled: bool = True
    id: int = 0
    interface: str = ""
    router: str = ""


@dataclass(frozen=True)
class Offer:
    """What clients speak to; port 0 is every port."""

    family: str
    address: str
    protocol: str
    port: int


@dataclass(frozen=True)
class Handover:
    """What directors hand over to each other while a VIP moves, and to which addresses, by director and family."""

    offers: list[Offer]
    peers: dict[str, dict[str, list[str]]]
    # Directors that are real servers too. What another one has balanced reaches them under a stand-in of the VIP, which
    # their own IPVS does not know.
    serving: list[str]
    stand_ins: dict[str, str]
    # Where directors learn that one of these shuts down.
    port: int = 8849


@dataclass(frozen=True)
class Listener:
    family: str
    port: int


@dataclass(frozen=True)
class Opening:
    """What a host must accept; where nothing is stated: from anyone, to any of its addresses, at every port.

    A port is a number or a range, 8000-8100. The protocol icmp is an echo request. The purpose service is balanced
    traffic, of which a director sees one direction, or only the end; reply is what real servers send back through a
    director, and there ports are those it comes from.
    """

    purpose: str
    items: list[str]
    family: str
    protocol: str
    ports: list[str]
    sources: list[str]
    destinations: list[str]
    interface: str = ""


@dataclass(frozen=True)
class NatReply:
    """Answers of a real server that must go through the gateway, where the director is that translates them back.

    Without a protocol, or a port, they are all that come from the address.
    """

    address: str
    protocol: str
    # One, or a range: 50000-50100.
    port: int | str
    gateway: str


@dataclass(frozen=True)
class TunnelEnd:
    """Where a real server takes packets for VIPs out of a tunnel, which makes each larger by so many bytes.

    outer is the family of the packets that arrive, inner that of the VIPs.
    """

    type: str
    outer: str
    inner: str
    port: int
    overhead: int
    vips: list[str]


@dataclass(frozen=True)
class Export:
    """A folder that a host gives to clients, who are addresses; path is what they call it, below the root of all."""

    name: str
    path: str
    directory: str
    clients: list[str]
    options: list[str]
    owner: str
    group: str
    mode: str


@dataclass(frozen=True)
class Mount:
    """Where a host has a share: systemd's unit, the server's address, and what is asked of it as source.

    The type is that of mount(8). Further servers stand in for the first; an external one is not the cluster's.
    """

    name: str
    unit: str
    server: str
    source: str
    path: str
    options: list[str]
    type: str
    further_servers: list[str]
    external: bool
    replicated: bool = False


@dataclass(frozen=True)
class Share:
    """What all hosts may know of a share; server and clients are their names."""

    name: str
    server: str
    mount: str
    clients: list[str]
    # Of the application's own user that it belongs to; else 0.
    uid: int = 0


@dataclass(frozen=True)
class Volume:
    """A share on replicated storage. Its clients are addresses."""

    share: str
    clients: list[str]
    owner: str
    group: str
    mode: str


@dataclass
class ReplicatedStorage:
    """The hosts have their addresses by their names."""

    hosts: dict[str, str] = field(default_factory=dict)
    volumes: list[Volume] = field(default_factory=list)


@dataclass(frozen=True)
class DatabaseUser:
    """Its clients are addresses and networks. The password is no part of the topology."""

    name: str
    databases: list[str]
    privileges: list[str]
    clients: list[str]


@dataclass
class Database:
    """Members and arbitrators have their addresses by their names."""

    vip: str = ""
    members: dict[str, str] = field(default_factory=dict)
    arbitrators: dict[str, str] = field(default_factory=dict)
    databases: list[Schema] = field(default_factory=list)
    users: list[DatabaseUser] = field(default_factory=list)


@dataclass(frozen=True)
class Monitor:
    """The Graphic Monitor: the hosts that have its page; addresses are all from which nodes are looked at."""

    enabled: bool
    hosts: list[str]
    addresses: list[str]
    port: int


@dataclass(frozen=True)
class Node:
    """What one host of the cluster has to know about itself.

    addresses are all that it is declared to send from; unstated is what must be open and cannot be derived.
    """

    tiers: list[str]
    roles: list[str]
    address: str
    management_address: str
    addresses: list[str]
    local_vips: list[str] = field(default_factory=list)
    listeners: list[Listener] = field(default_factory=list)
    nat_replies: list[NatReply] = field(default_factory=list)
    tunnel_ends: list[TunnelEnd] = field(default_factory=list)
    openings: list[Opening] = field(default_factory=list)
    unstated: list[str] = field(default_factory=list)
    exports: list[Export] = field(default_factory=list)
    mounts: list[Mount] = field(default_factory=list)


@dataclass(frozen=True)
class FailoverMail:
    """Sent by keepalived when VIPs move; without a sender it comes from the director."""

    to: list[str]
    sender: str
    relay: str
    port: int


@dataclass(frozen=True)
class Bounds:
    """The slowest of the directors' virtual routers, and of all services."""

    failover_s: float
    ejection_s: float
    ejection_refused_s: float


@dataclass(frozen=True)
class Entrance:
    """Where visitors reach an application. The address is empty if no virtual service leads to it."""

    url: str
    address: str
    port: int
    tls: bool


@dataclass
class Scheduler:
    """``version`` tells servers with other tasks apart. ``server`` runs the tasks where there is no database."""

    version: str = ""
    server: str = ""


@dataclass
class Backup:
    """The names of what is backed up. ``on_share`` is whether the repository lies on one."""

    declared: bool = False
    databases: list[str] = field(default_factory=list)
    shares: list[str] = field(default_factory=list)
    on_share: bool = False


@dataclass(frozen=True)
class OverlayHost:
    """Its peers reach it at ``endpoint``. The floating address arrives as ``anchor``, where that is declared."""

    number: int
    tunnel_address: str
    endpoint: str
    public_address: str
    anchor: str


@dataclass
class Overlay:
    """All is empty in a cluster without one. The topology holds none of the provider's credentials."""

    network: str = ""
    vip: str = ""
    port: int = 0
    interface: str = ""
    hosts: dict[str, OverlayHost] = field(default_factory=dict)
    # The addresses at which visitors arrive, the floating one first.
    entrances: list[str] = field(default_factory=list)
    floating_address: str = ""
    provider: str = ""
    # The hosts that decide where it goes, the preferred one first.
    voters: list[str] = field(default_factory=list)


@dataclass(frozen=True)
class Topology:
    directors: list[Director]
    nodes: dict[str, Node]
    virtual_routers: list[VirtualRouter]
    virtual_services: list[VirtualService]
    pages: list[Page]
    sync_groups: list[SyncGroup]
    scripts: list[Script]
    track_processes: list[TrackProcess]
    track_files: list[TrackFile]
    standby_file: str
    bfd: list[Bfd]
    notify_fifo: NotifyFifo | None
    sync_daemon: SyncDaemon
    handover: Handover
    lvs_timeouts: LvsTimeouts
    shares: list[Share]
    eaccelerator_peers: dict[str, str]
    monitor: Monitor
    failover_mail: FailoverMail | None
    raw: list[str]
    blocks: list[str]
    bounds: Bounds
    summary: list[str]
    warnings: list[str]
    tiers: list[Tier]
    groups: dict[str, list[str]]
    database: Database = field(default_factory=Database)
    replicated_storage: ReplicatedStorage = field(default_factory=ReplicatedStorage)
    # Internal.
    applications: dict[str, Entrance] = field(default_factory=dict)
    # Those that run as the user of a pool, and not as one of their own.
    users_of_pools: list[str] = field(default_factory=list)
    scheduler: Scheduler = field(default_factory=Scheduler)
    backup: Backup = field(default_factory=Backup)
    overlay: Overlay = field(default_factory=Overlay)
    # The addresses of the hosts that watch each other.
    quarantine: dict[str, str] = field(default_factory=dict)
    # The web servers that fetch releases from each other, with their addresses.
    releases: dict[str, str] = field(default_factory=dict)
    # Where nodes answer ha-web status; 0 for nowhere.
    status_port: int = 0
    # Internal. Empty where the hosts do not update themselves.
    update_window: dict[str, Any] = field(default_factory=dict)
    # What the cluster would not survive, a sentence for each host or server.
    single_points: dict[str, str] = field(default_factory=dict)
    # Empty for the only one of an inventory.
    cluster: str = ""

    def as_dict(self) -> dict[str, Any]:
        described: dict[str, Any] = _plain(self)
        return described


def _plain(value: Any) -> Any:
    """As dataclasses.asdict, which copies every string, and takes three times as long."""
    if isinstance(value, (str, int, float)) or value is None:
        return value
    if isinstance(value, list):
        return [_plain(one) for one in value]
    if isinstance(value, dict):
        return {key: _plain(one) for key, one in value.items()}
    return {key: _plain(one) for key, one in vars(value).items()}


class TopologyError(ValueError):
    def __init__(self, problems: Sequence[Problem]) -> None:
        super().__init__(report(problems, "the topology", "no host was touched"))
        self.problems = list(problems)


def family(address: str) -> str:
    return f"ipv{ipaddress.ip_address(address).version}"


def bracketed(address: str) -> str:
    return f"[{address}]" if ":" in address else address


def endpoint(address: str, port: int) -> str:
    return f"{bracketed(address)}:{port}"


def settings_of(record: object, kind: type) -> dict[str, Any]:
    """The fields that a record has from its base class."""
    return {one.name: getattr(record, one.name) for one in fields(kind)}
