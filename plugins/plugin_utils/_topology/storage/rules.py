# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Rules about shared storage. Nobody is let in who is not named."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator

from ....module_utils._glusterfs.layout import BRICK_PORTS, COPIES, MANAGEMENT_PORT, PENDING_PORT, volume_of
from ....module_utils._problems import Problem
from ..._fields import ip
from ..declared.declaration import Declaration
from ..declared.fields import names
from ..rules.findings import same_names, shared_values
from .declared import REPLICATED, DeclaredShare
from .derived import reached_at
from .paths import belongs_to_the_system

# GlusterFS puts the names of volume and brick into one file name.
_LONGEST_NAME = 80
NAME_HOSTS = "Name hosts of the inventory; by default they are those of the group web."


def storage_hosts_have_nothing_else_to_do(declared: Declaration) -> Iterator[Problem]:
    for group, why in (
        ("directors", "what a director hands over must not wait for the disk of the whole cluster."),
        ("web", "a host that mounts its own export can hang for good when memory is short."),
    ):
        for name in declared.groups[group]:
            if name in declared.groups["storage"]:
                remedy = f"Use separate hosts: {why} Or put one host or three into the group {REPLICATED} instead."
                yield Problem(name, f"is in both groups, {group} and storage.", remedy)


def replicated_storage_has_one_host_or_three(declared: Declaration) -> Iterator[Problem]:
    hosts = declared.groups[REPLICATED]
    if len(hosts) not in (1, COPIES) and (hosts or any(share.replicated for share in declared.shares)):
        yield Problem(
            f"group {REPLICATED}",
            f"has {names(hosts) if hosts else 'no host'}, and each file has three copies.",
            "Put three hosts into it, or one to begin with. They may be web servers; all others mount from them.",
        )
    for host in hosts:
        if host in declared.retired:
            remedy = f"Remove it from retired to have it serve, or put another host in its place in {REPLICATED}."
            yield Problem(host, f"is in both groups, {REPLICATED} and retired.", remedy)


def replicated_storage_speaks_ipv4(declared: Declaration) -> Iterator[Problem]:
    clients = (client for share in declared.shares if share.replicated for client in share.clients)
    hosts = dict.fromkeys([*declared.groups[REPLICATED], *clients])
    if without := [host for host in hosts if host in declared.addresses and not declared.address(host, "ipv4")]:
        remedy = "Set ha_web_address to one, and ha_web_address6 to the other."
        yield Problem(names(without), "needs an IPv4 address for replicated storage.", remedy)


def ports_of_replicated_storage_are_free(declared: Declaration) -> Iterator[Problem]:
    """Its packet filter comes before IPVS."""
    for service in declared.services:
        servers = [one for one in service.real_servers if one.name in declared.groups[REPLICATED]]
        hosts = [*(one.name for one in servers), *(x for x in declared.directors if x in declared.groups[REPLICATED])]
        used = {*service.ports, *(service.real_port(one, port) for one in servers for port in service.ports)}
        taken = sorted(port for port in used if port == MANAGEMENT_PORT or PENDING_PORT <= port <= BRICK_PORTS[1])
        if hosts and taken:
            where = names(dict.fromkeys(hosts))
            yield Problem(service.item, f"port {taken[0]} is of replicated storage on {where}.", "Choose another.")


def replicated_shares_can_name_volumes(declared: Declaration) -> Iterator[Problem]:
    for share in declared.shares:
        if share.replicated and len(share.name) > _LONGEST_NAME:
            yield Problem(share.item, "its name is too long for GlusterFS.", f"Use {_LONGEST_NAME} characters at most.")
    replicated = [share for share in declared.shares if share.replicated and share.name]
    by_volume = ((share.item, volume_of(share.name)) for share in {one.name: one for one in replicated}.values())
    for volume, items in shared_values(by_volume):
        yield Problem(names(items), f"would both be the volume {volume}.", "Let their names differ in more than dots.")


def shares_have_a_server(declared: Declaration) -> Iterator[Problem]:
    if _own(declared) and not declared.groups["storage"]:
        yield Problem(
            "group storage",
            "missing or empty, and ha_web_shares declares shares.",
            "For replicated storage, leave out the shares' server and type."
            if declared.groups[REPLICATED]
            else "Put the storage host into the inventory group storage, or give each share the address of its server.",
        )
        return
    storage = declared.groups["storage"]
    for share in _own(declared):
        if share.server not in storage:
            yield Problem(
                share.item,
                f'server "{share.server}" is not in the group storage.',
                "For replicated storage, leave server out."
                if share.server in (REPLICATED, *declared.groups[REPLICATED])
                else f"Use one of: {', '.join(storage)}; or the address of a server of somebody else.",
            )


def servers_of_others_are_no_storage_hosts(declared: Declaration) -> Iterator[Problem]:
    for share in declared.shares:
        for host in declared.groups[REPLICATED]:
            if {host, *declared.addresses_of(host)} & set(share.external):
                remedy = f"Leave out server, type and path, or take the hosts out of the group {REPLICATED}."
                yield Problem(share.item, f"its server is {host}, which has only the collection's volumes.", remedy)
                break
        for host in declared.groups["storage"]:
            if {host, *declared.addresses_of(host)} & set(share.external):
                yield Problem(
                    share.item,
                    f"its server is {host}, which serves only what the collection exports there.",
                    f"Write server: {host} and no type, or take the host out of the group storage.",
                )


def servers_of_version_3_can_call_back(declared: Declaration) -> Iterator[Problem]:
    for share in declared.shares:
        if share.version3 and not all(map(ip, share.external)):
            yield Problem(
                share.item,
                f'server "{share.server}" is a name, and with NFSv3 firewalls must let it call its clients.',
                "Write its address, or use version 4.",
            )


def clients_are_hosts_of_the_cluster(declared: Declaration) -> Iterator[Problem]:
    hosts = set(declared.hosts)
    for share in declared.shares:
        for client in share.clients:
            if client == share.server and share.exported and client in declared.groups["storage"]:
                yield Problem(share.item, f"client {client} is its server as well.", "Use the files where they are.")
            elif client not in hosts:
                yield Problem(share.item, f'client "{client}" {_stranger(client)}', NAME_HOSTS)


def _stranger(client: str) -> str:
    if client == "*":
        return "is the whole world."
    try:
        network = ipaddress.ip_network(client, strict=False)
    except ValueError:
        return "is not in the inventory."
    if not network.prefixlen:
        return "is the whole world."
    return "is a network, wider than needed." if network.num_addresses > 1 else "is an address, not a host."


def servers_and_clients_reach_each_other(declared: Declaration) -> Iterator[Problem]:
    for share in _own(declared):
        for client in share.clients:
            known = declared.addresses_of(share.server) and declared.addresses_of(client)
            if known and client != share.server and not reached_at(declared, share, client):
                yield Problem(
                    share.item,
                    f"{share.server} and {client} have no addresses of one family.",
                    "Give one of them an address of the other's family, ha_web_address6.",
                )


def nothing_of_the_system_is_shared(declared: Declaration) -> Iterator[Problem]:
    paths = [("ha_web_storage_root", "path", declared.share_root)] if _own(declared) else []
    paths += [(share.item, "path", share.path) for share in _own(declared)]
    paths += [(share.item, "mount", share.mount) for share in declared.shares]
    for item, key, path in paths:
        if belongs_to_the_system(path):
            yield Problem(item, f"{key} {path} belongs to the system.", "Choose a folder of its own: /srv/files.")


def paths_lie_below_the_root(declared: Declaration) -> Iterator[Problem]:
    for share in _own(declared):
        if share.path and (share.path == declared.share_root or not _below(share.path, declared.share_root)):
            yield Problem(
                share.item,
                f"path {share.path} does not lie below {declared.share_root}.",
                "Move it there, or set ha_web_storage_root to the folder above all shares.",
            )


def shares_differ(declared: Declaration) -> Iterator[Problem]:
    named = [share for share in declared.shares if share.name]
    yield from same_names("share", ((share.item, share.name) for share in named))
    for key, of in (("mount", lambda share: ("", share.mount)), ("path", lambda share: (share.server, share.path))):
        kept = [(share, of(share)) for share in named if of(share)[1]]
        for (_place, path), items in shared_values((share.item, value) for share, value in kept):
            yield Problem(names(items), f"have the same {key} {path}.", f"Give each share its own {key}.")
        for share, (place, path) in kept:
            for other, (others_place, above) in kept:
                if place == others_place and path != above and _below(path, above):
                    yield Problem(
                        share.item,
                        f"{key} {path} lies below that of {other.name}, {above}.",
                        "Put them side by side: one may be missing while the other is there.",
                    )


def _own(declared: Declaration) -> list[DeclaredShare]:
    return [share for share in declared.shares if share.exported]


def _below(path: str, folder: str) -> bool:
    """Whether a path is a folder or lies below it."""
    return path == folder or path.startswith(f"{folder}/")
