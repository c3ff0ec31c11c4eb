# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role's one call, and its public filters."""

from __future__ import annotations

import stat
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, replace
from pathlib import PurePosixPath
from typing import Any

from ...module_utils._application.model import Application, is_below
from ...module_utils._galera.layout import SESSIONS_DATABASE
from ...module_utils._php_sessions import DATABASE_SESSIONS, LOCAL_SESSIONS
from ...module_utils._problems import Problem, report
from .. import _sizing
from .._apache.hosts import mpm
from .._application import derived, users
from .._fields import Problems, whole
from .._inventory import plain
from .._mail.role import submission
from .._role import Role
from . import command_line, database_sessions
from .pools import OBSOLETE, PM_KEYS, SHARED_SESSIONS, ini, leaves_store_open, read, store_of, unknown_packages

# What tasks may show of a pool: its directives can hold secrets.
_IDENTITY = ("user", "uid", "group", "gid", "session_path")
_SENDMAIL = "/usr/local/sbin/ha-web-sendmail"
_OF_STORES = {"redis": "redis", "memcached": "memcached", "database": "mysql"}


def configure(
    role: Role,
    version: str = "",
    available: Sequence[str] = (),
    former_users: bool = True,
    hardware: Sequence[str] = (),
) -> dict[str, Any]:
    """``version`` is that of PHP on the host, ``available`` the names of apt's PHP packages.

    ``hardware`` is its cores and its memory in MiB.
    """
    values = variables(role, former_users)
    cores, memory = map(int, hardware or (0, 0))
    opcache = _sizing.opcache_mib(memory, len(role.applications))
    if memory and isinstance(values["pools"], list):
        values["pools"] = _with_workers(
            role, values["pools"], cores, _sizing.workers_of_host(memory, opcache, role.node)
        )
    memory_max = whole(values.get("memory_max")) or _sizing.php_mib(memory, role.node)
    # In a validation, which knows no version, the role mail reports the relay's errors.
    pools, problems = read({**values, "mail_relay": role.variable("ha_web_mail_relay") if version else None})
    mail = submission(role)
    sessions = values["sessions"] if isinstance(values["sessions"], dict) else {}
    store = store_of(sessions)
    in_database = pools if store == "database" else []
    problems += database_sessions.problems(values, in_database)
    scripts = list(database_sessions.scripts(role, values, in_database, _with_former_users(role)))
    packages = _packages(values["extensions"], version, store)
    problems += unknown_packages(packages, available, version)
    problems += users.conflicts(role["pools"], role.variable("apache_virtual_hosts"), role.applications)
    idle = users.without_sites(role.variable("apache_virtual_hosts"), role.applications)
    trusted = len({pool.user for pool in pools if pool.name not in idle}) == 1 and not _of_eaccelerator(
        role, "allowed_admin_path"
    )
    return {
        "errors": _errors(filter(role.defines, OBSOLETE), problems),
        # msmtp is in every Debian.
        "packages": [*packages, "msmtp"] if mail else packages,
        "mail": mail,
        "sendmail": _SENDMAIL,
        "settings": values["settings"],
        "cli_settings": command_line.settings(values["settings"], role["settings"], values["cli_settings"]),
        "opcache_mib": opcache,
        # They are taken from that memory, which the inventory may make smaller.
        "strings_mib": 16 if _sizes_opcache(role) else opcache // 8,
        "memory_max_mib": memory_max,
        "image_mib": _sizing.image_mib(memory_max) if any(one.endswith("-imagick") for one in packages) else 0,
        "store": store,
        "folders": values["session_folders"],
        "session_folder": DATABASE_SESSIONS,
        "session_scripts": scripts,
        "session_files": [PurePosixPath(one[key]).name for one in scripts for key in ("path", "settings")],
        "own_users": sorted({one.user for one in _with_former_users(role) if one.uid}),
        "releases": {one.folder("").rstrip("/"): _release_settings(one, trusted) for one in role.applications},
        "uses_database": _uses_database(role),
        "slow_logs_on_glusterfs": [
            pool.name for pool in pools if values["mounts_glusterfs"] and "slowlog" in pool.directives
        ],
        "pools": [asdict(pool) for pool in pools],
        "identities": [{key: getattr(pool, key) for key in _IDENTITY} for pool in pools],
        "has_secrets": "password" in sessions or any(key[:4] == "env[" for pool in pools for key in pool.directives),
    }


def check_cluster(role: Role, problems: Problems) -> None:
    php = configure(role)
    if php["folders"] != "shared":
        return
    mounts = {one["name"]: one["path"] for one in role.node["mounts"]}
    exports = [one for node in role.topology["nodes"].values() for one in node["exports"] if one["name"] in mounts]
    volumes = role.topology["replicated_storage"]["volumes"]
    exports += [{**one, "name": one["share"], "options": []} for one in volumes if one["share"] in mounts]
    for pool in php["identities"]:
        for share in exports:
            if pool["session_path"].startswith(f"{mounts[share['name']]}/") and not _may_enter(pool, share):
                problems.add(
                    "php_sessions",
                    f"{pool['user']} may not enter the share {share['name']}, which has its sessions.",
                    f'Declare it in ha_web_shares: {{name: {share["name"]}, mode: "0751"}}.',
                )


def variables(role: Role, former_users: bool = True) -> dict[str, Any]:
    """Return the role's variables, with what the cluster's variables and the applications add to them."""
    values = {**role, **{key: role.variable(f"ha_web_{key}") for key in ("upload_size", "request_time")}}
    values["request_time"] = derived.request_time(values["request_time"], role.applications)
    values["upload_size"] = derived.upload_size(values["upload_size"], role.applications)
    if isinstance(values["settings"], dict):
        # PHP would wait for a silent database for a day.
        patience = {command_line.DATABASE_TIMEOUT: max(300, whole(values["request_time"]) or 0)}
        values["settings"] = {
            **_cluster_settings(values),
            **({"sendmail_path": f"{_SENDMAIL} -t -i"} if submission(role) else {}),
            **({"apc.enabled": False} if _apcu_would_leak(role) else {}),
            **(patience if _uses_database(role) else {}),
            **values["settings"],
        }
    applications = _with_former_users(role) if former_users else role.applications
    values["pools"] = users.pools(values["pools"], role.variable("apache_virtual_hosts"), applications)
    values |= _sessions(role, values["sessions"])
    if store_of(values["sessions"]) == "database" and isinstance(values["pools"], list):
        values |= database_sessions.variables(values)
    extensions = derived.extensions(values["extensions"], role.applications)
    mounts_glusterfs = any(one["type"] == "glusterfs" for one in role.node.get("mounts", ()))
    return {**values, "extensions": extensions, "mounts_glusterfs": mounts_glusterfs}


def php_errors(
    values: Mapping[str, Any],
    removed: Sequence[str] = (),
    wanted: Sequence[str] = (),
    known: Sequence[str] = (),
    version: str = "",
) -> str:
    return _errors(removed, [*read(plain(values))[1], *unknown_packages(plain(wanted), plain(known), version)])


def php_pools(values: Mapping[str, Any]) -> list[dict[str, Any]]:
    return [asdict(pool) for pool in read(plain(values))[0]]


def php_settings(settings: Mapping[str, Any]) -> dict[str, str]:
    return {name: ini(value) for name, value in plain(settings).items()}


def _apcu_would_leak(role: Role) -> bool:
    """All pools have one APCu, which knows no users. eAccelerator's functions ask for it in spite of that.

    A pool cannot close it for itself: it ignores apc.enabled there, and with other disable_functions than its
    neighbours, PHP 8.4 calls wrong functions in the scripts that those have compiled.
    """
    pools = role["pools"] if isinstance(role["pools"], list) else []
    wanted = any(isinstance(one, dict) and one.get("eaccelerator_api") for one in pools)
    return len({one.user for one in role.applications}) > 1 and not wanted


def _sessions(role: Role, given: Any) -> dict[str, Any]:
    """Return php_sessions with its store, and where the pools have their folders of sessions.

    Beside the database they have those that they would have without it.
    """
    mounts = [one["path"] for one in role.node.get("mounts", ())]

    def place(path: Any) -> str:
        return "shared" if any(is_below(str(path), mount) for mount in mounts) else "files"

    usual = place(SHARED_SESSIONS) if any(one.sessions for one in role.applications) else "files"
    databases = role.topology.get("database", {}).get("databases", ())
    if leaves_store_open(given):
        given = {
            "store": "database" if any(x["name"] == SESSIONS_DATABASE for x in databases) else usual,
            **(given or {}),
        }
    if (store := store_of(given)) != "database":
        return {"sessions": given, "session_folders": store if store in ("files", "shared") else ""}
    # Without applications nothing has prepared a share for the pools' users, so its files are only taken over.
    former = usual if role.applications else place(SHARED_SESSIONS)
    given = {"path": SHARED_SESSIONS if former == "shared" else LOCAL_SESSIONS, **given}
    return {"sessions": given, "session_folders": place(given["path"]) if role.applications else ""}


def _with_workers(role: Role, pools: list[Any], cores: int, fitting: int) -> list[Any]:
    """Pools that give no number of workers share the memory that the others leave, and half of Apache's workers."""

    def is_open(pool: Any) -> bool:
        return isinstance(pool, dict) and all(pool.get(key) is None for key in ("max_children", *PM_KEYS["dynamic"]))

    # Without the pools of former users, which go in the same run.
    idle = users.without_sites(role.variable("apache_virtual_hosts"), role.applications)
    declared = variables(role, former_users=False)["pools"]
    lasting = [one for one in declared if isinstance(one, dict) and str(one.get("name")) not in idle]
    taken = sum(whole(one.get("max_children")) or _sizing.USUAL_WORKERS for one in lasting if not is_open(one))
    sharing = max(1, sum(map(is_open, lasting)))
    of_apache = (mpm(role.variable("apache_mpm"))["max_request_workers"] // 2 - taken) // sharing
    useful = _sizing.workers_of_pool(cores, max(1, len(lasting)), role.node, role.topology)
    workers = min((fitting - taken) // sharing, useful, max(_sizing.USUAL_WORKERS, of_apache))

    def sized(pool: dict[str, Any]) -> dict[str, Any]:
        rests = str(pool.get("name")) in idle and pool.get("pm", "dynamic") == "dynamic"
        few = {"start_servers": 1, "min_spare_servers": 1} if rests else {}
        return {**pool, **few, "max_children": max(_sizing.FEWEST_WORKERS, workers)}

    return [sized(one) if is_open(one) else one for one in pools]


def _with_former_users(role: Role) -> list[Application]:
    """An application whose user changes has both pools until Apache sends to the new one."""
    declared = {one.name: one for one in role.applications}
    former = role.variable("__application_former_pools", [])
    return [*role.applications, *(replace(declared[x["application"]], user=x["user"], uid=x["uid"]) for x in former)]


def _of_eaccelerator(role: Role, name: str) -> Any:
    settings = role.variable("eaccelerator_settings")
    return settings.get(name) if isinstance(settings, dict) else None


def _sizes_opcache(role: Role) -> bool:
    own = isinstance(role["settings"], dict) and "opcache.memory_consumption" in role["settings"]
    return own or bool(whole(_of_eaccelerator(role, "shm_size")))


def _release_settings(application: Application, trusted: bool) -> dict[str, Any]:
    """Apache has resolved the link to the release, so PHP need not.

    OPcache's functions reach the scripts of all pools. That is ``trusted`` where these have one user anyway.
    """
    allowed = trusted if application.opcache_api is None else application.opcache_api
    trusting = {"opcache.revalidate_freq": application.revalidate} if application.revalidate else {}
    return {"opcache.revalidate_path": "Off", **trusting, **({"opcache.restrict_api": '""'} if allowed else {})}


def _uses_database(role: Role) -> bool:
    users = role.topology.get("database", {}).get("users", ())
    return any(address in user["clients"] for user in users for address in role.node.get("addresses", ()))


def _errors(defined: Iterable[str], problems: Sequence[Problem]) -> str:
    found = [*(Problem(name, "is no longer read.", OBSOLETE[name]) for name in defined if name in OBSOLETE), *problems]
    return report(found, "the settings of PHP", "nothing was changed") if found else ""


def _packages(extensions: Any, version: str, store: str) -> list[str]:
    names = ["cli", "fpm", "opcache", *map(str, extensions if isinstance(extensions, list) else [])]
    names += [_OF_STORES[store]] if store in _OF_STORES else []
    return list(dict.fromkeys(one if one.startswith("php") else f"php{version}-{one}" for one in names))


def _cluster_settings(values: Mapping[str, Any]) -> dict[str, Any]:
    size = values["upload_size"]
    settings = {"upload_max_filesize": size, "post_max_size": size, "max_execution_time": values["request_time"]}
    return {name: value for name, value in settings.items() if value is not None}


def _may_enter(pool: Mapping[str, Any], share: Mapping[str, Any]) -> bool:
    """If the storage host squashes all users, only that host can tell."""
    own, group = share["owner"] in (pool["user"], str(pool["uid"])), share["group"] in (pool["group"], str(pool["gid"]))
    needed = stat.S_IXUSR if own else stat.S_IXGRP if group else stat.S_IXOTH
    return "all_squash" in share["options"] or bool(int(share["mode"], 8) & needed)
