# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What build.py calls of the database tier, stage by stage."""

from __future__ import annotations

import ipaddress
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from typing import Any

from ....module_utils._galera.layout import CLIENT_PORT, MEMBER_PORTS, SCHEDULER_DATABASE, SESSIONS_DATABASE, TRACK_FILE
from ..._application.derived import database_doubts
from ..._fields import Problems, ip, quote, with_port
from ..._mariadb.accounts import ALL, Schema
from ..._php.pools import leaves_store_open, store_of
from ..declared.declaration import Declaration
from ..declared.fields import names
from ..declared.inventory import Reader, UnreadableError
from ..declared.networks import Networks, stated
from ..declared.routers import router_entries
from ..derived.openings import Openings
from ..model import DatabaseUser, Topology, TrackFile
from . import rules
from .declared import (
    ARBITRATOR,
    SCHEMAS,
    USERS,
    VIP,
    DeclaredUser,
    item_of,
    schemas,
    similar_groups,
    users,
)

RULES = rules
ROUTER = "ha_web_database"
# Galera needs seconds to go on without a member. A faster VIP gains nothing, and moves for less.
_ADVERT_INTERVAL = 0.3
# An empty VIP is not among them: a template that gives nothing must not take the database away.
_UNSET = ("none", "false", "no", "off", "0")


def read(reader: Reader, declared: Declaration) -> None:
    """Without the VIP the group database is the user's own."""
    inventory, found = reader.inventory, reader.found
    group = list(inventory.groups.get("database", ()))
    meant = group or [host for name in similar_groups(declared.other_groups) for host in inventory.groups[name]]
    hosts = [*declared.directors, *declared.web, *meant]
    shared = partial(reader.shared, hosts=hosts)
    database, written = declared.database, declared.applications
    needing = [one for one in written if one.database]

    def noting(variable: str, reads: Callable[[Any], Any]) -> Any:
        before, value = len(found.found), shared(variable)
        result = reads(value)
        # A template that fails has no value.
        if len(found.found) > before or (value is None and any(inventory.has(host, variable) for host in hosts)):
            database.unread.add(variable)
        return result

    vip = noting(VIP, lambda value: value)
    database.wanted = VIP in database.unread or not _unset(vip)
    database.members = group if database.wanted else []
    database.schemas = noting(SCHEMAS, lambda value: schemas(found, value, needing))
    database.arbitrators = noting(ARBITRATOR, partial(_arbitrators, reader))
    database.users = list(users(found, shared(USERS), needing, reader.hosts))
    for item, own in _own_databases(reader, declared):
        database.schemas[item] = Schema(own, "utf8mb4_bin")
        database.users.append(DeclaredUser(item, own, [own], [ALL], declared.web, []))
    declared.clients += [*database.members, *database.arbitrators, *(one for x in database.users for one in x.hosts)]

    declared.warnings += [f"{item_of(one)}: {words}" for one in written for words in database_doubts(one)]
    if group and vip is None:
        declared.warnings.append(
            f"The group database is left alone. For MariaDB with Galera on it, set {VIP}. "
            "To keep it so, set that to false."
        )
    if not _unset(vip):
        _vip(reader, declared, vip)
        _router(reader, declared)


def _own_databases(reader: Reader, declared: Declaration) -> Iterator[tuple[str, str]]:
    """Yield what needs one, and its name. The role php reports a php_sessions that is wrong."""
    if declared.database.wanted and declared.scheduled:
        yield "scheduled tasks", SCHEDULER_DATABASE
    usual = declared.database.wanted and declared.applications
    with suppress(UnreadableError):
        stores = [reader.inventory.read(host, "php_sessions") for host in declared.web]
        if any(usual if leaves_store_open(one) else store_of(one) == "database" for one in stores):
            declared.sessions_declared = True
            yield "php_sessions", SESSIONS_DATABASE


def _unset(value: Any) -> bool:
    return str(value).strip().lower() in _UNSET


def _quietly(reader: Reader, declared: Declaration, variable: str) -> Any:
    """The value of a variable of which others report what is wrong."""
    for host in (*declared.directors, *declared.web):
        with suppress(UnreadableError):
            if (value := reader.inventory.read(host, variable)) is not None:
                return value
    return None


def _address(reader: Reader, host: str) -> str:
    with suppress(UnreadableError):
        return reader.inventory.address(host)
    return ""


def _vip(reader: Reader, declared: Declaration, value: Any) -> None:
    """The rules of routers would find most of this too, and speak of directors and services."""
    written, port = with_port(value[0] if isinstance(value, list) and len(value) == 1 else value)
    if not (address := reader.found.literal(VIP, written)):
        return
    parsed, free = ipaddress.ip_address(address), "Choose a free IPv4 address of the members' network."
    if parsed.version == 6:
        reader.found.add(VIP, "is an IPv6 address, which the database does not support.", free)
    elif parsed.is_unspecified or parsed.is_multicast or parsed.is_loopback:
        reader.found.add(VIP, f"no client can connect to {address}.", free)
    elif port not in (None, CLIENT_PORT):
        reader.found.add(VIP, f"has the port {port}, and the database's is {CLIENT_PORT}.", "Write the address alone.")
    elif owner := next((name for name, one in _taken(reader, declared) if one == address), ""):
        reader.found.add(VIP, f"{address} is the address of {owner}.", f"{free} It moves with the writer.")
    else:
        declared.database.vip, declared.database.networks = address, stated([written])


def _taken(reader: Reader, declared: Declaration) -> Iterator[tuple[str, str]]:
    """Addresses, each after what has it."""
    yield from ((service.item, address) for service in declared.services for address in service.addresses())
    yield from (("ha_web_nat_gateway", address) for address in declared.nat_gateways)
    yield "ha_web_vip", ip(declared.written_vip)
    for _name, router in router_entries(Problems(), _quietly(reader, declared, "ha_web_virtual_routers")):
        for one in router.items("vips"):
            yield router.item, ip(one.get("address") if isinstance(one, dict) else one)
    for host in dict.fromkeys([*(one for hosts in declared.groups.values() for one in hosts), *declared.clients]):
        yield host, _address(reader, host)


def _router(reader: Reader, declared: Declaration) -> None:
    """Members that are retired or have no IPv4 address get one error, by our own rules."""
    database = declared.database
    hosts = [one for one in database.members if one not in declared.retired and ":" not in _address(reader, one)]
    if hosts and database.vip:
        declared.files.append(TrackFile(ROUTER, TRACK_FILE, weight=0, initial=1))
        router = {"hosts": hosts, "vips": [database.vip], "preempt": False, "track_files": [ROUTER]}
        reader.add_router(VIP, ROUTER, router, least_interval=_ADVERT_INTERVAL)


def _arbitrators(reader: Reader, value: Any) -> list[str]:
    if not value or _unset(value):
        return []
    listed = reader.hosts.listed(reader.hosts.server(value).get("name", value) if ip(value) else value)
    if isinstance(listed, list) and len(listed) == 1 and isinstance(listed[0], str) and listed[0] in reader.hosts:
        return listed
    reader.found.add(ARBITRATOR, f"{quote(value)} is not one host of the inventory.", "Name one, such as a director.")
    return []


def open_ports(found: dict[str, Openings], declared: Declaration) -> None:
    database = declared.database
    voters = _addresses(declared, [*database.members, *database.arbitrators])
    clients = [one for user in database.users for one in _clients(declared, user)]
    for host in voters:
        if peers := [address for name, address in voters.items() if name != host]:
            ports = (CLIENT_PORT, *MEMBER_PORTS) if host in database.members else MEMBER_PORTS[:1]
            for port in ports:
                found[host].add("database", "members", "ipv4", "tcp", port, sources=peers)
        if clients and host in database.members:
            found[host].add("database", "clients", "ipv4", "tcp", CLIENT_PORT, sources=clients)


def derive(topology: Topology, declared: Declaration) -> None:
    wanted, database = declared.database, topology.database
    database.vip = wanted.vip
    database.members = _addresses(declared, wanted.members)
    database.arbitrators = _addresses(declared, wanted.arbitrators)
    database.databases = list(wanted.schemas.values())
    database.users = [DatabaseUser(x.name, x.databases, x.privileges, _clients(declared, x)) for x in wanted.users]
    if wanted.members:
        votes = "".join(f", arbitrator {host}" for host in wanted.arbitrators)
        topology.summary.append(f"database: {wanted.vip}:{CLIENT_PORT} on {' '.join(wanted.members)}{votes}")
    if far := [host for host, address in database.members.items() if not _beside_vip(declared, address)]:
        topology.warnings.append(
            f"{names(far)}: probably not in the network of {VIP}, so clients would not reach the writer there. "
            f"If it is one network, write {VIP} with its prefix length."
        )


def _beside_vip(declared: Declaration, address: str) -> bool:
    if networks := declared.database.networks:
        return any(ipaddress.ip_address(address) in one for one in networks)
    return Networks(declared).neighbours(address, declared.database.vip)


def _addresses(declared: Declaration, hosts: list[str]) -> dict[str, str]:
    return {host: declared.address(host, "ipv4") for host in hosts}


def _clients(declared: Declaration, user: DeclaredUser) -> list[str]:
    """The writer's own connections to the VIP come from the VIP."""
    listed = [*_addresses(declared, user.hosts).values(), *(one.removesuffix("/32") for one in user.networks)]
    members = _addresses(declared, declared.database.members).values()
    return list(dict.fromkeys([*listed, *([declared.database.vip] if set(listed) & set(members) else [])]))
