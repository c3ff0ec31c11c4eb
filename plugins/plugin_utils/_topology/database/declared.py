# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the inventory says of databases and their users."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from ....module_utils._application.model import Application
from ..._fields import Entry, Problems, ip, quote
from ..._mariadb.accounts import ALL, Schema, read_schemas, read_users
from ..declared.hosts import Hosts

VIP = "ha_web_database_vip"
ARBITRATOR = "ha_web_database_arbitrator"
SCHEMAS = "ha_web_databases"
USERS = "ha_web_database_users"


@dataclass(frozen=True)
class DeclaredUser:
    """Its clients are hosts of the inventory, and networks."""

    item: str
    name: str
    databases: list[str]
    privileges: list[str]
    hosts: list[str]
    networks: list[str]
    of_application: bool = False


@dataclass
class DeclaredDatabase:
    """``wanted`` is whether the VIP is set, also to something wrong."""

    wanted: bool = False
    vip: str = ""
    # The networks that a prefix length of the VIP tells.
    networks: list[ipaddress.IPv4Network | ipaddress.IPv6Network] = field(default_factory=list)
    members: list[str] = field(default_factory=list)
    arbitrators: list[str] = field(default_factory=list)
    # By what a report calls them.
    schemas: dict[str, Schema] = field(default_factory=dict)
    users: list[DeclaredUser] = field(default_factory=list)
    # The variables that are wrong, which is reported. Rules pass over what these may have meant.
    unread: set[str] = field(default_factory=set)


def schemas(problems: Problems, value: Any, applications: Sequence[Application]) -> dict[str, Schema]:
    """An application's database may be declared as well, to give it a collation."""
    found = read_schemas(problems, SCHEMAS, value)
    for one in applications:
        if one.database not in [schema.name for schema in found.values()]:
            found[item_of(one)] = Schema(one.database)
    return found


def users(problems: Problems, value: Any, applications: Sequence[Application], hosts: Hosts) -> Iterator[DeclaredUser]:
    for name, one in {one.database: one for one in applications}.items():
        yield DeclaredUser(item_of(one), name, [name], [ALL], hosts.web, [], of_application=True)
    for entry, user in read_users(problems, USERS, value):
        written = entry.get("clients", hosts.web)
        listed = hosts.listed(written.strip("[] ") or [] if isinstance(written, str) else written)
        listed = listed if isinstance(listed, list) else [listed]
        named = [one for one in listed if isinstance(one, str) and one in hosts]
        networks = [network for one in listed if one not in named and (network := _network(entry, one))]
        if not listed:
            entry.problem("has no clients.", "Name the hosts, groups or networks it connects from: clients: [...].")
        yield DeclaredUser(entry.item, user.name, user.databases, user.privileges, named, networks)


def _network(entry: Entry, value: Any) -> str:
    try:
        return str(ipaddress.ip_network(str(value).strip() if "/" in str(value) else ip(value)))
    except ValueError:
        entry.problem(
            f"clients {quote(value)} is no host or group of the cluster's inventory, no address and no network.",
            "Write web1, web, 192.0.2.1, or 192.0.2.0/24 without host bits and without %.",
        )
        return ""


def similar_groups(groups: Iterable[str]) -> list[str]:
    """Those that may be meant as the group database."""
    return [name for name in groups if re.search(r"(?<![a-z])db|database|maria|mysql|galera", name.lower())]


def item_of(application: Application) -> str:
    return f'ha_web_applications "{application.name}"'
