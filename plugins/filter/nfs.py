# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The small computations of the role nfs."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

_KEYS = "/etc/ha-web-storage"
# By type: the package of its client, and the port of its servers.
_TYPES = {
    "nfs4": ("nfs-common", 2049),
    "nfs": ("nfs-common", 2049),
    "glusterfs": ("glusterfs-client", 24007),
    "ceph": ("ceph-common", 6789),
}
# Whom these packages leave behind.
_USERS = {"glusterfs": "gluster", "ceph": "ceph"}
_CEPH_V2_PORT = 3300


def nfs_client(mounts: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    whole = [_whole(mount) for mount in mounts]
    types = sorted({one["type"] for one in whole})
    return {
        "mounts": whole,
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
        "external": bool(mount.get("external")),
        "distributed": not kind.startswith("nfs"),
        "servers": [mount["server"], *(mount.get("further_servers") or ())],
        "port": (said.get("port", "").isdigit() and int(said["port"])) or port,
        "key_file": key_file,
        "options": [*mount["options"], *added, "nofail", "_netdev"],
    }


def nfs_former(
    exported: Sequence[Mapping[str, str]], declared: Sequence[Mapping[str, Any]], root: str
) -> list[Mapping[str, str]]:
    # Exports of one name have one fsid, and cannot stand side by side.
    taken = {one[key] for one in declared for key in ("name", "path")}
    return [one for one in exported if one["root"] == root and not {one["name"], one["path"]} & taken]


def nfs_obsolete(units: Sequence[str], declared: Sequence[str], later: bool) -> list[str]:
    def nested(one: str, other: str) -> bool:
        return one.startswith(f"{other.removesuffix('.mount')}-")

    gone = [unit for unit in units if unit not in declared]
    return [unit for unit in gone if not later or any(nested(unit, one) or nested(one, unit) for one in declared)]


def nfs_moves(
    hostvars: Mapping[str, Any], host: str, present: Sequence[str], mounts: Sequence[Mapping[str, Any]]
) -> dict[str, list[str]]:
    def said(one: str, result: str, key: str = "moving") -> list[str]:
        return list(hostvars[one].get(result, {}).get(key, ()))

    # Where somebody works on the new share already, an earlier run has copied, and was cut short.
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


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {one.__name__: one for one in (nfs_client, nfs_former, nfs_moves, nfs_obsolete)}
