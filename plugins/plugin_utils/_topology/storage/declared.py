# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Shared storage: what storage hosts or others serve, to which hosts, and where those mount it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ..._fields import CORRECT, Entry, Problems, entries, ip, quote
from ..declared.hosts import Hosts

DEFAULT_ROOT = "/srv/ha-web/exports"
MOUNTS = "/srv/ha-web"
DEFAULT_SHARE = "shared"
SHARE_KEYS = (
    "name",
    "type",
    "server",
    "user",
    "path",
    "mount",
    "clients",
    "read_only",
    "owner",
    "group",
    "mode",
    "squash",
    "anonuid",
    "anongid",
    "export_options",
    "mount_options",
)
TYPES = ("nfs", "replicated", "glusterfs", "cephfs")
REPLICATED = "replicated_storage"
# What a storage host is told; others have their own administrators.
_OF_THE_SERVER = ("owner", "group", "mode", "squash", "anonuid", "anongid", "export_options")
_OF_NFS = ("server", "path", "squash", "anonuid", "anongid", "export_options")
_DNS_NAME = re.compile(r"([A-Za-z0-9][A-Za-z0-9-]*\.)*[A-Za-z][A-Za-z0-9-]*")
SQUASHES = ("root", "all", "none")
IDS = (0, 2**32 - 2)
PATH = re.compile(r"(/(?!\.{1,2}(?:/|$))[A-Za-z0-9_.+-]+)+")
ABSOLUTE = "Write an absolute path of letters, digits and _.+- alone, without a slash at its end."
ACCOUNT = re.compile(r"[A-Za-z0-9_][A-Za-z0-9_.-]*")
MODE = re.compile(r"[0-7]{3,4}")
OPTION = re.compile(r"[a-z][a-z0-9_-]*(=[A-Za-z0-9_.:/-]+)?")

# What the collection decides, or another key does.
_VERSION_TAKEN = dict.fromkeys(("vers", "nfsvers", "minorversion"), "Only version 4.2 is supported.")
_REPLICATED_TAKEN = {
    "direct-io-mode": "Without direct I/O, what is written under a lock is lost.",
    **dict.fromkeys(
        ("vers", "nfsvers", "actimeo", "ac", "noac", "soft", "softerr", "hard", "timeo", "retrans", "rsize", "wsize"),
        "It is an option of NFS, and the share is on replicated storage. Remove it.",
    ),
}
_MOUNT_TAKEN = {
    "name": "Write it as the share's user.",
    "secret": "Everybody could read it there. Put it into nfs_secrets.",
    "secretfile": "Put the key into nfs_secrets.",
    "ro": "Write read_only: true.",
    "rw": "Write read_only: false.",
    "retry": "A missing share is looked for every second.",
    "bg": "A missing share is looked for every second.",
    "nofail": "No boot waits for a share.",
}
_EXPORT_TAKEN = {
    "ro": "Write read_only: true.",
    "rw": "Write read_only: false.",
    "root_squash": "Write squash: root.",
    "all_squash": "Write squash: all.",
    "no_root_squash": "Write squash: none.",
    "no_all_squash": "Write squash: root or none.",
    "anonuid": "Write it as a key of the share.",
    "anongid": "Write it as a key of the share.",
    "fsid": "It is derived from the share's name.",
}


@dataclass(frozen=True)
class DeclaredShare:
    """A wrong path is empty, and an unknown server or client as it was written.

    ``external`` has the addresses or DNS names of servers that are not the cluster's; ``server`` then only names them.
    """

    item: str
    name: str
    server: str
    path: str
    mount: str
    clients: list[str]
    read_only: bool
    owner: str
    group: str
    mode: str
    squash: str
    anonuid: int
    anongid: int
    export_options: list[str]
    mount_options: list[str]
    type: str
    external: tuple[str, ...]
    user: str

    @property
    def replicated(self) -> bool:
        return self.type == "replicated"

    @property
    def exported(self) -> bool:
        """Whether a host of the group storage serves it."""
        return not self.external and not self.replicated

    @property
    def version3(self) -> bool:
        return self.type == "nfs" and bool({"vers=3", "nfsvers=3"} & set(self.mount_options))


def read_root(problems: Problems, value: Any) -> str:
    entry = Entry(problems, "ha_web_storage_root", {"path": value}, ("path",))
    return entry.match("path", PATH, "an absolute path", ABSOLUTE, DEFAULT_ROOT)


def read_shares(
    problems: Problems, value: Any, root: str, groups: Mapping[str, Sequence[str]], hosts: Hosts
) -> Iterator[DeclaredShare]:
    """Where nobody says anything and the cluster has storage, there is one share."""
    storage, replicas = groups["storage"], groups[REPLICATED]
    if value is None and (storage or replicas):
        value = [{"name": DEFAULT_SHARE}]
    for name, entry in entries(problems, "ha_web_shares", value, SHARE_KEYS, "{name: shared}"):
        kind = entry.choice("type", TYPES, "replicated" if replicas and "server" not in entry else "nfs")
        if kind == "replicated":
            _refuse_keys_of_nfs(entry, storage)
        external = () if kind == "replicated" else _external(entry, kind, storage)
        server = ", ".join(replicas if kind == "replicated" else external)
        yield DeclaredShare(
            item=entry.item,
            name=name,
            server=server or str(entry.get("server", next(iter(storage), ""))),
            path=_their_path(entry, kind) if external else _path(entry, "path", f"{root}/{name}"),
            mount=_path(entry, "mount", f"{MOUNTS}/{name}"),
            clients=_clients(entry, hosts),
            read_only=entry.boolean("read_only", False),
            owner=entry.match("owner", ACCOUNT, "a user", CORRECT, "www-data"),
            group=entry.match("group", ACCOUNT, "a group", CORRECT, "www-data"),
            mode=_mode(entry),
            squash=entry.choice("squash", SQUASHES, "root"),
            anonuid=entry.integer("anonuid", IDS, 65534),
            anongid=entry.integer("anongid", IDS, 65534),
            export_options=_options(entry, "export_options", _EXPORT_TAKEN),
            mount_options=_options(entry, "mount_options", _MOUNT_TAKEN | _decided(kind, external)),
            type=kind,
            external=external,
            user=_user(entry, kind),
        )


def _refuse_keys_of_nfs(entry: Entry, storage: Sequence[str]) -> None:
    stay = ", or keep the share on the storage host: type: nfs" if storage else ""
    for key in _OF_NFS:
        if key in entry:
            entry.problem(f"{key} is not for a share on replicated storage.", f"Remove it{stay}.")


def _decided(kind: str, external: Sequence[str]) -> dict[str, str]:
    """Return the mount options that our own servers need as they are, or do not know."""
    return _REPLICATED_TAKEN if kind == "replicated" else {} if external else _VERSION_TAKEN


def _external(entry: Entry, kind: str, storage: Sequence[str]) -> tuple[str, ...]:
    """Without a type, a name without a dot is one of the inventory: a slip of the pen makes no filer."""
    value = entry.get("server", "")
    servers = [str(one) for one in value or [""]] if isinstance(value, list) else [str(value)]
    of_inventory = not value or value in storage or not ("type" in entry or re.search("[.:]", servers[0]))
    if kind == "nfs" and of_inventory and not isinstance(value, list):
        return ()
    if kind == "nfs" and len(servers) > 1:
        entry.problem("NFS has one server.", "Write the address that moves between them.")
    for server in servers:
        if not server:
            entry.problem("no server.", "Write server: [192.0.2.41, 192.0.2.42, 192.0.2.43].")
        elif not ip(server) and not _DNS_NAME.fullmatch(server):
            entry.problem(f"server {quote(server)} is no address or DNS name.", "Write it without port and path.")
        elif kind == "glusterfs" and ":" in server:
            entry.problem(f"server {server}: GlusterFS takes colons for separators.", "Write its DNS name.")
    for key in _OF_THE_SERVER:
        if key in entry:
            entry.problem(f"{key} is for hosts of the group storage.", "Remove it, and set it on the server itself.")
    return tuple(ip(server) or server for server in servers)


def _their_path(entry: Entry, kind: str) -> str:
    example = "/VOLUME or /VOLUME/FOLDER" if kind == "glusterfs" else "/export/www"
    entry.require("path", f"Write what its server calls it: {example}.")
    return "/" if entry.get("path") == "/" and kind != "glusterfs" else _path(entry, "path", "")


def _user(entry: Entry, kind: str) -> str:
    if kind == "cephfs":
        entry.require("user", "Write user: web for Ceph's client.web, and put its key into nfs_secrets.")
    elif "user" in entry:
        entry.problem("user is for type: cephfs.", "Remove it: this server knows its clients by address.")
    return entry.match("user", ACCOUNT, "a user", CORRECT).removeprefix("client.")


def _path(entry: Entry, key: str, default: str) -> str:
    if key not in entry:
        return default
    return entry.match(key, PATH, "an absolute path", ABSOLUTE)


def _mode(entry: Entry) -> str:
    """YAML reads 0750 as a number, of which nobody knows any more how it was written."""
    value = entry.values.get("mode")
    if value is None or (isinstance(value, str) and MODE.fullmatch(value)):
        return "0750" if value is None else value.rjust(4, "0")
    entry.problem(f"mode {value!r} is not a mode in quotes.", 'Write mode: "0750".')
    return "0750"


def _clients(entry: Entry, hosts: Hosts) -> list[str]:
    value = hosts.listed(entry.get("clients", hosts.web))
    if not isinstance(value, list):
        entry.problem("clients is not a list.", "Write clients: [web1, web2].")
        return []
    found = [str(one) for one in value]
    if not found and "clients" in entry:
        entry.problem("no clients.", "Name the hosts that mount it, or remove the share.")
    return list(dict.fromkeys(found))


def _options(entry: Entry, key: str, taken: dict[str, str]) -> list[str]:
    found = []
    for option in entry.items(key):
        # First, so that no secret is quoted.
        if name := next((one for one in re.findall(r"(?:^|,)([^=,]+)", str(option)) if one in taken), ""):
            entry.problem(f"{key}: {name} is not for this place.", taken[name])
        elif not isinstance(option, str) or not OPTION.fullmatch(option):
            entry.problem(f"{key}: {option!r} is not an option.", "Write each by itself, as name or name=value.")
        else:
            found.append(option)
    return found
