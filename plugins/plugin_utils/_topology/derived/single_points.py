# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The hosts whose loss the cluster would not survive."""

from __future__ import annotations

from collections.abc import Iterator

from ..declared.declaration import Declaration
from ..declared.fields import names


def single_points(declared: Declaration) -> dict[str, str]:
    """Return a sentence for each."""
    found: dict[str, list[str]] = {}
    for host, what in (*_routers(declared), *_servers(declared), *_data(declared)):
        found.setdefault(host, []).append(what)
    own = {host: f"{host} has no stand-in as {', as '.join(dict.fromkeys(parts))}." for host, parts in found.items()}
    return dict(_filers(declared)) | own


def _routers(declared: Declaration) -> Iterator[tuple[str, str]]:
    if len(declared.directors) == 1:
        yield declared.directors[0], "director"
    for router in declared.routers:
        if router.own_hosts and len(router.hosts) == 1 and declared.database.vip not in router.listed():
            yield router.hosts[0], f"host of the virtual router {router.name}"


def _servers(declared: Declaration) -> Iterator[tuple[str, str]]:
    """Servers without which a service has less weight than its quorum."""
    needed: dict[str, list[str]] = {}
    for service in declared.services:
        total = sum(server.weight for server in service.real_servers)
        for server in service.real_servers:
            if server.weight and total - server.weight < max(1, service.quorum - service.hysteresis):
                needed.setdefault(server.name, []).append(service.name)
    return ((host, f"server of {names(services)}") for host, services in needed.items())


def _data(declared: Declaration) -> Iterator[tuple[str, str]]:
    if len(declared.database.members) == 1:
        yield declared.database.members[0], "database"
    if len(hosts := declared.groups["replicated_storage"]) == 1:
        yield hosts[0], "storage"
    for host in declared.groups["storage"]:
        if shares := [one.name for one in declared.shares if one.exported and one.server == host]:
            yield host, f"storage of {names(shares)}"


def _filers(declared: Declaration) -> Iterator[tuple[str, str]]:
    """What stands behind an address of somebody else is not known."""
    for server in dict.fromkeys(one.server for one in declared.shares if len(one.external) == 1):
        shares = names([one.name for one in declared.shares if one.server == server])
        yield server, f"{server} has no stand-in as storage of {shares}, unless its address moves to another machine."
