# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What build.py calls of the storage tier, stage by stage."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import product
from typing import Any

from ....module_utils._application.model import Application, is_below
from ....module_utils._glusterfs.layout import BRICK_PORTS, MANAGEMENT_PORT, PENDING_PORT
from ....module_utils._users import HTTPD_GID
from ..._application import derived as applications
from ..._fields import Problems, named
from ..._php.pools import SHARED_SESSIONS
from ..declared.declaration import Declaration
from ..declared.inventory import Inventory, Reader, UnreadableError
from ..derived.openings import Openings
from ..model import Share, Topology, family
from . import rules
from .declared import REPLICATED, DeclaredShare, read_root, read_shares
from .derived import exports, mounts, reached_at, replicas, volumes

RULES = rules
NFS_PORT = 2049
# Where a server of NFSv3 tells its clients of locks and of its restart: rpcbind, and the role's statd and lockd.
NFS3_CLIENT_PORTS = (111, 32765, 32766)


def read(reader: Reader, declared: Declaration) -> None:
    inventory, found = reader.inventory, reader.found
    hosts = [*declared.groups["storage"], *declared.groups[REPLICATED]]
    root = read_root(found, reader.shared("ha_web_storage_root"))
    shares = reader.shared("ha_web_shares")
    wanted = declared.applications
    shares = applications.shares(found, wanted, shares, bool(hosts), _pools(inventory, declared) if wanted else ())
    declared.share_root = root
    declared.shares = list(read_shares(found, shares, root, declared.groups, reader.hosts))
    declared.shares = [_of_its_user(found, share, wanted, named(shares, share.name)) for share in declared.shares]
    declared.shares = [_for_sessions(share, wanted, named(shares, share.name)) for share in declared.shares]
    declared.shares = [_for_uploads(share, wanted) for share in declared.shares]
    declared.clients += [client for share in declared.shares for client in share.clients]
    if hosts and any(inventory.has(host, "ha_web_applications") for host in declared.web):
        declared.sessions_declared = True
    # The role php reports a php_sessions that is wrong.
    with suppress(UnreadableError):
        sessions = (inventory.read(host, "php_sessions") for host in declared.web)
        if not declared.shares and any(isinstance(one, dict) and one.get("store") == "shared" for one in sessions):
            declared.warnings.append(
                "php_sessions: the store is shared, and no folder is. "
                f"{applications.STORAGE_REMEDY}, or declare ha_web_shares."
            )


def _of_its_user(
    problems: Problems, share: DeclaredShare, wanted: Sequence[Application], given: Mapping[str, Any]
) -> DeclaredShare:
    """By numbers: storage hosts have no such accounts. New files inherit the group, by which Apache reads them."""
    one = next((one for one in wanted if one.uid and share.name in map(one.share, one.shared)), None)
    if not one or share.external:
        return share
    for key in (key for key in ("owner", "group", "squash") if key in given):
        if key != "squash" or share.squash == "all":
            remedy = f"Remove {key}, or give the application user: false."
            problems.add(share.item, f'it has {key}, and belongs to the user of "{one.name}".', remedy)
    return replace(share, owner=str(one.uid), group=str(HTTPD_GID), mode=f"2{share.mode[1:]}")


def _for_sessions(share: DeclaredShare, wanted: Sequence[Application], given: Mapping[str, Any]) -> DeclaredShare:
    """The applications' users must get through to their folders of sessions, also in a share that is declared."""
    needed = any(one.uid for one in wanted) and any(one.sessions for one in wanted)
    is_open = is_below(SHARED_SESSIONS, share.mount) and "mode" not in given and not share.external
    return replace(share, mode="0751") if needed and is_open else share


def _for_uploads(share: DeclaredShare, wanted: Sequence[Application]) -> DeclaredShare:
    """WordPress lists a folder at each upload, and GlusterFS would fetch the attributes of all its files."""
    public = any(share.name == one.share(path) and one.is_public(path) for one in wanted for path in one.shared)
    if public and (share.replicated or share.type == "glusterfs"):
        return replace(share, mount_options=["use-readdirp=no", *share.mount_options])
    return share


def _pools(inventory: Inventory, declared: Declaration) -> list[Any]:
    """PHP's pools on the web servers that leave the place of sessions to the applications."""
    pools: list[Any] = []
    for host in declared.web:
        with suppress(UnreadableError):
            own = None if inventory.has(host, "php_sessions") else inventory.read(host, "php_pools")
            pools += own if isinstance(own, list) else []
    return pools


def open_ports(found: dict[str, Openings], declared: Declaration) -> None:
    """One opening for all clients of a share at one address of its server."""
    for share in declared.shares:
        clients: dict[str, list[str]] = {}
        for to, source in filter(None, (reached_at(declared, share, client) for client in share.clients)):
            clients.setdefault(to, []).append(source)
        for to, own in clients.items():
            found[share.server].add("storage", share.name, family(to), "tcp", NFS_PORT, sources=own, destinations=[to])
        if share.version3:
            for client, protocol, port in product(share.clients, ("tcp", "udp"), NFS3_CLIENT_PORTS):
                found[client].add("storage", share.name, family(share.server), protocol, port, sources=share.external)
    hosts = replicas(declared)
    sources = [*hosts.values(), *(client for volume in volumes(declared) for client in volume.clients)]
    for host, ports in product(hosts, (str(MANAGEMENT_PORT), f"{PENDING_PORT}-{BRICK_PORTS[1]}")):
        found[host].add("storage", REPLICATED, "ipv4", "tcp", ports, sources=sources, destinations=[hosts[host]])


def derive(topology: Topology, declared: Declaration) -> None:
    uids = {one.share(path): one.uid for one in declared.applications for path in one.shared}
    topology.shares.extend(Share(x.name, x.server, x.mount, x.clients, uids.get(x.name, 0)) for x in declared.shares)
    for name, node in topology.nodes.items():
        node.exports.extend(exports(declared, name))
        node.mounts.extend(mounts(declared, name))
    topology.replicated_storage.hosts, topology.replicated_storage.volumes = replicas(declared), volumes(declared)
    if hosts := declared.groups[REPLICATED]:
        shares = " ".join(one.share for one in topology.replicated_storage.volumes) or "no share"
        topology.summary.append(f"replicated storage: {shares} on {' '.join(hosts)}")
