# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role nfs: what a client needs, which exports and mounts go, and a host's part in the move of a share."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..module_utils._shares.mounts import GLUSTERFS_MOUNT_S
from ..module_utils._track_paths import STORAGE_UNHEALTHY, share_away
from ._role import Role

_KEYS = "/etc/ha-web-storage"
# By type: the package of its client, and the port of its servers.
_TYPES = {
    "nfs4": ("nfs-common", 2049),
    "nfs": ("nfs-common", 2049),
    "glusterfs": ("glusterfs-client", 24007),
    "ceph": ("ceph-common", 6789),
}
# The users that these packages leave behind.
_USERS = {"glusterfs": "gluster", "ceph": "ceph"}
_CEPH_V2_PORT = 3300
_WATCHED = ("name", "path", "unit", "servers", "port", "distributed", "replicated", "uid")


def configure(
    role: Role,
    *,
    exported: Sequence[Mapping[str, str]] = (),
    units: Sequence[str] = (),
    unmount_later: bool = False,
    batch: Sequence[str] = (),
    play_hosts: Sequence[str] = (),
) -> dict[str, Any]:
    """``exported`` and ``units`` are results of nfs_info; ``batch`` and ``play_hosts`` are hosts of the play."""
    mounts = role["mounts"] or []
    uids = {one["name"]: one.get("uid", 0) for one in role.topology.get("shares", ())}
    return {
        "errors": "",
        "away_files": share_away(""),
        "unhealthy_file": STORAGE_UNHEALTHY,
        **client([{**one, "uid": uids.get(one["name"], 0)} for one in mounts]),
        "former": former_exports(exported, role["exports"], role["root"]) if exported else [],
        "obsolete": obsolete_units(units, [one["unit"] for one in mounts], unmount_later),
        "moves": moves(role.hostvars, role.host, batch, mounts) if batch else {},
        "same_name": same_name(role.hostvars, role.host, play_hosts) if play_hosts else [],
    }


def client(mounts: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    whole = [_whole(mount) for mount in mounts]
    types = sorted({one["type"] for one in whole})
    return {
        "mounts": whole,
        "watched": [{**{key: one[key] for key in _WATCHED}, "away_file": share_away(one["path"])} for one in whole],
        "types": types,
        "packages": sorted({_TYPES[kind][0] for kind in types}),
        "users": [_USERS[kind] for kind in types if kind in _USERS],
        "external": [one for one in whole if one["external"]],
        "keyed": [one for one in whole if one["key_file"]],
        "key_folder": _KEYS,
    }


def _whole(mount: Mapping[str, Any]) -> dict[str, Any]:
    kind = mount.get("type") or "nfs4"
    said = dict(option.partition("=")[::2] for option in mount["options"])
    port = _TYPES[kind][1] if said.get("ms_mode", "legacy") == "legacy" else _CEPH_V2_PORT
    key_file = f"{_KEYS}/{mount['name']}.key" if kind == "ceph" else ""
    added = {"glusterfs": [], "ceph": [f"secretfile={key_file}"]}.get(kind, ["retry=0"])
    return {
        **mount,
        "type": kind,
        "uid": mount.get("uid", 0),
        "external": bool(mount.get("external")),
        "replicated": bool(mount.get("replicated")),
        "distributed": not kind.startswith("nfs"),
        "servers": [mount["server"], *(mount.get("further_servers") or ())],
        "port": (said.get("port", "").isdigit() and int(said["port"])) or port,
        "timeout_s": {"glusterfs": GLUSTERFS_MOUNT_S, "ceph": 25}.get(kind, 10),
        "key_file": key_file,
        "options": [*mount["options"], *added, "nofail", "_netdev"],
    }


def former_exports(
    exported: Sequence[Mapping[str, str]], declared: Sequence[Mapping[str, Any]], root: str
) -> list[Mapping[str, str]]:
    """Return the exports that are no longer declared, and can stay for a while."""
    # Exports of one name have one fsid, and cannot stand side by side.
    taken = {one[key] for one in declared for key in ("name", "path")}
    return [one for one in exported if one["root"] == root and not {one["name"], one["path"]} & taken]


def obsolete_units(units: Sequence[str], declared: Sequence[str], later: bool) -> list[str]:
    """Return the mount units to remove now: with ``later`` only those that are in the way of a declared one."""

    def nested(one: str, other: str) -> bool:
        return one.startswith(f"{other.removesuffix('.mount')}-")

    gone = [unit for unit in units if unit not in declared]
    return [unit for unit in gone if not later or any(nested(unit, one) or nested(one, unit) for one in declared)]


def same_name(hostvars: Mapping[str, Any], host: str, hosts: Sequence[str]) -> list[str]:
    """Return the other hosts that have this host's host name."""
    names = {one: hostvars[one].get("ansible_facts", {}).get("nodename") for one in hosts}
    return [one for one in hosts if one != host and names[one] == names[host]]


def moves(
    hostvars: Mapping[str, Any], host: str, present: Sequence[str], mounts: Sequence[Mapping[str, Any]]
) -> dict[str, list[str]]:
    """Return the shares that the host ``copies`` and ``seals``, and their web servers that are ``absent``."""

    def said(one: str, result: str, key: str = "moving") -> list[str]:
        return list(hostvars[one].get(result, {}).get(key, ()))

    # If a host already uses the new share, an interrupted run has finished the copy.
    in_use = {source for one in present for source in said(one, "__nfs_host", "sources")}
    settled = {mount["name"] for mount in mounts if mount["source"] in in_use}
    moving = [name for name in said(host, "__nfs_tried") if name not in settled]
    copier = {name: next(one for one in present if name in said(one, "__nfs_tried")) for name in moving}
    shares = hostvars[host].get("ha_web_topology", {}).get("shares", ())
    clients = {one for share in shares if share["name"] in moving for one in share["clients"]}
    return {
        "absent": sorted(one for one in clients - set(present) if "web" in hostvars[one]["group_names"]),
        "copies": [name for name in moving if copier[name] == host],
        "seals": [name for name in moving if name in said(copier[name], "__nfs_copied")],
    }
