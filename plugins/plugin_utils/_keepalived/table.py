# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The IPVS table that a configuration of keepalived asks for while all servers are well."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from ...module_utils._ipvs.model import (
    FLAGS,
    HOST_NETMASKS,
    NUMBERED_FLAGS,
    SCHEDULER_FLAGS,
    TUNNEL_TYPES,
    WEIGHTS,
    Destination,
    DestinationId,
    ServiceId,
    Settings,
)
from ...module_utils._managed_services import Claim, located
from .parser import (
    DEFAULT_PERSISTENCE,
    DEFAULT_SCHEDULER,
    Statement,
    having_values,
    parse,
    server_groups,
    switched_on,
    way,
)

# More is nobody's declaration, but a slip.
_LARGEST_RANGE = 65536
_NUMBER = re.compile(r"[+-]?\d+")


class Tracked(NamedTuple):
    """A file whose number, times this, is added to a weight."""

    path: str
    multiplier: int


class Server(NamedTuple):
    """What the kernel shall have of a real server. dynamic: its checks may give it any weight."""

    value: Destination
    files: tuple[Tracked, ...] = ()
    dynamic: bool = False
    inhibit: bool = False

    def weight(self, values: Mapping[str, int]) -> int:
        """Return the weight with what its files say."""
        added = sum(values.get(file.path, 0) * file.multiplier for file in self.files)
        return min(max(self.value.weight + added, WEIGHTS[0]), WEIGHTS[1])


class Sorry(NamedTuple):
    """Who answers when no other does."""

    name: DestinationId
    value: Destination
    inhibit: bool = False


class Expected(NamedTuple):
    """A virtual service."""

    settings: Settings
    servers: dict[DestinationId, Server]
    sorry: Sorry | None
    quorum: int


class SyncDaemon(NamedTuple):
    interface: str
    router: str
    sync_id: int


class ExpectedTable(NamedTuple):
    """All of it; and what of the configuration cannot be understood, with its place."""

    services: dict[ServiceId, Expected]
    sync_daemon: SyncDaemon | None
    timeouts: dict[str, int]
    unreadable: list[tuple[str, str]]


def read(text: str) -> ExpectedTable:
    """Return what the text of one file asks for."""
    found = ExpectedTable({}, None, {}, [])
    statements = parse(text)
    groups = server_groups(statements)
    files: dict[str, Tracked] = {}
    for one in having_values(statements, "track_file", "vrrp_track_file"):
        if one.children:
            weight = one.value("weight")
            files[one.words[1]] = Tracked(one.value("file"), int(weight) if _NUMBER.fullmatch(weight) else 1)
    for one in statements:
        keyword, values = one.keyword, one.words[1:]
        try:
            if keyword == "virtual_server" and values:
                found.services.update(_services(one, groups, files))
            elif keyword == "lvs_sync_daemon" and values:
                found = found._replace(sync_daemon=_sync_daemon(values))
            elif keyword == "lvs_timeouts":
                found.timeouts.update((name, int(seconds)) for name, seconds in zip(values[::2], values[1::2]))
            elif keyword.startswith("include") and values:
                found.unreadable.append((one.where, one.text))
        except (LookupError, ValueError):
            found.unreadable.append((one.where, one.text))
    return found


def _services(
    server: Statement, groups: Mapping[str, Sequence[Statement]], files: Mapping[str, Tracked]
) -> Iterator[tuple[ServiceId, Expected]]:
    protocol = server.value("protocol", default="udp").lower()
    members = [server.words[1:]]
    if server.words[1] == "group":
        members = [member.words for member in groups[" ".join(server.words[2:])]] if len(server.words) > 2 else []
    for member in members:
        claim = located(Claim(server.where, "", protocol), member)
        for key in _keys(claim, server):
            yield key, _expected(server, key, files)


def _keys(claim: Claim, server: Statement) -> Iterator[ServiceId]:
    if claim.first is None or claim.last is None:
        real = having_values(server.children, "real_server")
        six = server.value("ip_family", default="inet6" if real and ":" in real[0].words[1] else "inet")
        yield ServiceId("ipv6" if six == "inet6" else "ipv4", "", "", 0, claim.fwmark)
        return
    if int(claim.last) - int(claim.first) >= _LARGEST_RANGE:
        raise ValueError("a range of that many")
    for number in range(int(claim.first), int(claim.last) + 1):
        address = type(claim.first)(number)
        yield ServiceId(f"ipv{address.version}", claim.protocol, str(address), claim.port, 0)


def _expected(server: Statement, key: ServiceId, files: Mapping[str, Tracked]) -> Expected:
    forwarding = _forwarding(server.behind("lvs_method", "lb_kind") or ["NAT"])
    real = having_values(server.children, "real_server")
    sorry = server.behind("sorry_server")
    found = None
    if sorry:
        method = server.behind("sorry_server_lvs_method", "sorry_server_lb_kind")
        value = _forwarding(method) if method else forwarding
        found = Sorry(_name(sorry, key, value), value, switched_on(server.behind("sorry_server_inhibit")))
    return Expected(
        settings=_settings(server, key),
        servers=dict(_server(child, server, key, forwarding, files) for child in real),
        sorry=found,
        quorum=int(server.value("quorum", default="1")),
    )


def _settings(server: Statement, key: ServiceId) -> Settings:
    scheduler = server.value("lvs_sched", "lb_algo", default=DEFAULT_SCHEDULER)
    names = dict(zip(NUMBERED_FLAGS, SCHEDULER_FLAGS.get(scheduler, ())))
    flags = {names.get(one.keyword, one.keyword) for one in server.named(*FLAGS)}
    timeout, netmask, engine = 0, HOST_NETMASKS[key.family], ""
    values = server.behind("persistence_timeout")
    if values is not None:
        timeout = int(values[0] if values else DEFAULT_PERSISTENCE)
        netmask = server.value("persistence_granularity", default=netmask)
        if key.family == "ipv4" and netmask.isdigit():
            netmask = str(ipaddress.ip_network(f"0.0.0.0/{netmask}").netmask)
        engine = server.value("persistence_engine")
    return Settings(scheduler, tuple(sorted(flags)), switched_on(server.behind("ops")), timeout, netmask, engine)


def _forwarding(words: Sequence[str]) -> Destination:
    """Return a destination with the way that packets take to it."""
    value = Destination(weight=1, **way(words))
    return value if value.tunnel_type in TUNNEL_TYPES else value._replace(tunnel_type="ipip")


def _server(
    child: Statement, server: Statement, key: ServiceId, forwarding: Destination, files: Mapping[str, Tracked]
) -> tuple[DestinationId, Server]:
    method = child.behind("lvs_method", "lb_kind")
    value = (_forwarding(method) if method else forwarding)._replace(
        weight=int(child.value("weight", default=server.value("weight", default="1"))),
        upper_threshold=int(child.value("uthreshold", default="0")),
        lower_threshold=int(child.value("lthreshold", default="0")),
    )
    tracked = [_tracked(check, files) for check in child.named("FILE_CHECK")]
    dynamic = any(switched_on(check.behind("misc_dynamic")) for check in child.named("MISC_CHECK"))
    inhibit = switched_on(server.behind("inhibit_on_failure")) or switched_on(child.behind("inhibit_on_failure"))
    return _name(child.words[1:], key, value), Server(value, tuple(tracked), dynamic, inhibit)


def _tracked(check: Statement, files: Mapping[str, Tracked]) -> Tracked:
    """With a weight of its own, which may stand behind the file's name, or that of the file."""
    name, *rest = check.behind("track_file") or [""]
    known = files.get(name, Tracked("", 0))
    own = rest[1] if rest[:1] == ["weight"] else check.value("weight")
    return known._replace(multiplier=int(own)) if own else known


def _name(words: Sequence[str], key: ServiceId, value: Destination) -> DestinationId:
    """Where nothing translates, the kernel has the service's port; of a mark it has none."""
    port = int(words[1]) if len(words) > 1 and value.forwarding == "nat" and not key.fwmark else key.port
    return DestinationId(str(ipaddress.ip_address(words[0])), port)


def _sync_daemon(words: Sequence[str]) -> SyncDaemon:
    """``lvs_sync_daemon INTERFACE [ROUTER] [id N] ...``, or with ``inst ROUTER``."""
    options = dict(zip(words[1:], words[2:]))
    router = words[1] if len(words) > 1 and words[1] not in ("inst", "id", "maxlen", "port", "ttl", "group") else ""
    return SyncDaemon(words[0], options.get("inst", router), int(options.get("id", "-1")))
