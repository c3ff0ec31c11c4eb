# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What each host has to know of the shares: what it exports, and what it mounts from where."""

from __future__ import annotations

import re
import uuid
from collections.abc import Iterable

from ....module_utils._glusterfs.layout import volume_of
from ..declared.declaration import Declaration
from ..model import Export, Mount, Volume, bracketed, family
from .declared import REPLICATED, DeclaredShare

# A share keeps its file handles when its files move to another disk or host.
_FSIDS = uuid.UUID("7c1fc9ab-0f3a-4d0c-9d0e-6a2b0c7f4d51")
_SQUASHES = {
    "root": ["root_squash", "no_all_squash"],
    "all": ["root_squash", "all_squash"],
    "none": ["no_root_squash", "no_all_squash"],
}

# Of the mounts. Calls fail when the server has been silent for two times timeo tenths of a second: a web server that
# waits for ever loses all its workers. Attributes are asked for each time: what one host writes, all see at once.
_ONLY_DATA = ("noatime", "nosuid", "nodev", "noexec")
MOUNT_OPTIONS = ("softerr", "timeo=30", "retrans=1", "actimeo=0", *_ONLY_DATA)
# Without direct I/O a program reads, under its lock, what the kernel has cached before.
_GLUSTERFS_OPTIONS = ("attribute-timeout=0", "entry-timeout=0", "direct-io-mode=enable", *_ONLY_DATA)
# A client that was thrown out for its silence comes back by itself.
_CEPHFS_OPTIONS = ("recover_session=clean", *_ONLY_DATA)
EXPORT_OPTIONS = ("sync", "no_subtree_check")
# What stands in each other's place, besides options of one name.
_ALIKE = (
    ("vers", "nfsvers"),
    ("softerr", "soft", "hard"),
    ("noatime", "atime", "relatime", "strictatime"),
    ("nosuid", "suid"),
    ("nodev", "dev"),
    ("noexec", "exec"),
    ("actimeo", "ac", "noac"),
    ("sync", "async"),
    ("no_subtree_check", "subtree_check"),
    ("secure", "insecure"),
)
_STANDS_FOR = {option: alike[0] for alike in _ALIKE for option in alike}


def reached_at(declared: Declaration, share: DeclaredShare, client: str) -> tuple[str, str] | None:
    """The address at which a client reaches a storage host, and the one that it comes from."""
    if not share.exported:
        return None
    for address in declared.addresses_of(share.server):
        if own := declared.address(client, family(address)):
            return address, own
    return None


def exports(declared: Declaration, host: str) -> list[Export]:
    return [
        Export(
            name=share.name,
            path=_below_root(declared, share),
            directory=share.path,
            clients=[reached[1] for client in share.clients if (reached := reached_at(declared, share, client))],
            options=_export_options(share),
            owner=share.owner,
            group=share.group,
            mode=share.mode,
        )
        for share in declared.shares
        if share.server == host and share.exported
    ]


def replicas(declared: Declaration) -> dict[str, str]:
    """Return the addresses of the hosts of replicated storage."""
    return {host: declared.address(host, "ipv4") for host in declared.groups[REPLICATED]}


def volumes(declared: Declaration) -> list[Volume]:
    return [
        Volume(one.name, [declared.address(client, "ipv4") for client in one.clients], one.owner, one.group, one.mode)
        for one in declared.shares
        if one.replicated
    ]


def mounts(declared: Declaration, host: str) -> list[Mount]:
    found = []
    for share in declared.shares:
        if host in share.clients and share.external:
            found.append(_mount(share, share.external, share.path))
        elif host in share.clients and share.replicated:
            found.append(_mount(share, replicas(declared).values(), f"/{volume_of(share.name)}"))
        elif host in share.clients and (reached := reached_at(declared, share, host)):
            found.append(_mount(share, reached[:1], _below_root(declared, share)))
    return found


def _mount(share: DeclaredShare, servers: Iterable[str], path: str) -> Mount:
    first, *further = servers
    named, access = [first], "ro" if share.read_only else "rw"
    if share.type == "glusterfs":
        kind, usual = "glusterfs", [access, *_GLUSTERFS_OPTIONS]
        usual += [f"backup-volfile-servers={':'.join(further)}"] if further else []
    elif share.replicated:
        # In any order of the group, the same source.
        kind, usual, named = "glusterfs", [access, *_GLUSTERFS_OPTIONS], sorted([first, *further])
        first, *further = named
    elif share.type == "cephfs":
        kind, usual = "ceph", [access, f"name={share.user}", *_CEPHFS_OPTIONS]
        named += further
    else:
        # Without a minor version, the newest that both sides speak.
        version = "vers=4" if share.external else "vers=4.2"
        kind, usual = "nfs" if share.version3 else "nfs4", [version, access, *MOUNT_OPTIONS]
    return Mount(
        name=share.name,
        unit=unit(share.mount),
        server=first,
        source=f"{','.join(map(bracketed, named))}:{path}",
        path=share.mount,
        options=merged(usual, share.mount_options),
        type=kind,
        further_servers=further,
        external=bool(share.external),
        replicated=share.replicated,
    )


def unit(path: str) -> str:
    """The name that systemd wants for the unit of a mount."""
    escaped = re.sub(r"[^A-Za-z0-9:_./]", lambda found: f"\\x{ord(found[0]):02x}", path.strip("/"))
    return re.sub(r"^\.", r"\\x2e", escaped).replace("/", "-") + ".mount"


def _below_root(declared: Declaration, share: DeclaredShare) -> str:
    return share.path[len(declared.share_root) :]


def _export_options(share: DeclaredShare) -> list[str]:
    return [
        "ro" if share.read_only else "rw",
        *merged(EXPORT_OPTIONS, share.export_options),
        *_SQUASHES[share.squash],
        f"anonuid={share.anonuid}",
        f"anongid={share.anongid}",
        f"fsid={uuid.uuid5(_FSIDS, share.name)}",
    ]


def merged(usual: Iterable[str], own: Iterable[str]) -> list[str]:
    """The usual options, each replaced by an own one that says the same thing differently."""
    found = {}
    for option in [*usual, *own]:
        key = option.partition("=")[0]
        found[_STANDS_FOR.get(key, key)] = option
    return list(found.values())
