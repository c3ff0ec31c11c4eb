# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role's one call. The topology has checked the applications."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from ...module_utils._application.model import Application, is_below
from ...module_utils._problems import Problem
from .._fields import quote
from .._inventory import plain
from .._php.pools import SHARED_SESSIONS
from .._role import Role
from . import users
from .declaration import VARIABLE, is_git
from .derived import guarded, installs, placed, settled, with_database
from .renewal import Renewal
from .settings import HOST, PURGE, URL


def configure(role: Role, renews: Sequence[str] = (), php: Mapping[str, Any] | None = None) -> dict[str, Any]:
    """``chosen`` is JSON, so that modules can hide it as one secret.

    Only ``with_sources``, for the controller, has the sources: a git address or a build may hold a login.
    With the configuration of ``php`` it returns the plan of a renewal, for the applications that it ``renews``.
    """
    if php:
        return Renewal(role, configured(role, role.applications), renews, php).plan()
    hosts, names = role.variable("apache_virtual_hosts"), role.get("names")
    wanted = [one for one in role.applications if not names or one.name in names]
    chosen = configured(role, wanted) if role.topology else []
    entrances = plain(role.topology.get("applications", {}))
    return {
        "errors": "",
        "databases": [one.database for one in wanted if one.database],
        "shares": list(_shares(role, chosen)),
        "declared": [one.name for one in role.applications],
        "chosen": json.dumps({one.name: asdict(replace(one, source="", build="", build_env={})) for one in chosen}),
        "with_sources": json.dumps({one.name: asdict(one) for one in chosen}),
        "visits": [
            {"name": one.name, "pages": one.warm or ["/"], "guarded": guarded(one, hosts), "installer": one.installer}
            | {"installs": installs(one)}
            | entrances[one.name]
            for one in chosen
            if entrances.get(one.name, {}).get("address")
        ],
    }


def doubts(role: Role) -> Iterator[Problem]:
    """No error: the source may be fetched or built before it is deployed."""
    for one in role.applications:
        path = Path(os.path.expanduser(one.source))
        if not (is_git(one) and ":" in one.source) and not os.path.exists(path):
            where = "" if path.is_absolute() else f", relative to {Path.cwd()}"
            remedy = "Put it there before you deploy, or correct the path."
            yield Problem(f'{VARIABLE} "{one.name}"', f"source {quote(one.source)} does not exist{where}.", remedy)


def configured(role: Role, applications: Sequence[Application]) -> list[Application]:
    """Return them as this web server has them: with user, shares, address and database."""
    hosts, pools = role.variable("apache_virtual_hosts"), role.variable("php_pools")
    pools = users.pools([] if pools is None else pools, hosts, role.applications)
    mounts = {share["name"]: share["mount"] for share in role.topology.get("shares", ())}
    urls = {name: str(one["url"]) for name, one in role.topology.get("applications", {}).items()}
    found = [placed(one, hosts, pools, mounts) for one in applications]
    found = [replace(one, settled=settled(one, hosts, role.variable("apache_allow_override"))) for one in found]
    found = [replace(x, url=urls[x.name]).filled({URL: urls[x.name]}) if x.name in urls else x for x in found]
    found = [one.filled({HOST: urlsplit(one.url).netloc}) if one.url else one for one in found]
    found = [one.filled({PURGE: one.purge_file}) for one in found]
    kept = role.variable("__mariadb_secrets", {})
    vip = role.topology["database"]["vip"] if kept.get("secret") else ""
    return [with_database(one, vip, kept) for one in found] if vip else found


def _shares(role: Role, applications: Sequence[Application]) -> Iterator[dict[str, Any]]:
    """Yield their shares, and where root can change them: on ``host``, or on a web server. Others' have no owner.

    That of sessions is among them if its mode shuts out a user who may be about to go.
    """
    exports = {
        one["name"]: {**one, "host": host, "path": one["directory"]}
        for host, node in role.topology.get("nodes", {}).items()
        for one in node.get("exports", ())
    }
    volumes = {one["share"]: one for one in role.topology.get("replicated_storage", {}).get("volumes", ())}
    owners = {one.share(path): one.name for one in applications for path in one.shared}
    for share in role.topology.get("shares", ()):
        name = share["name"]
        found = {"host": "", "path": share["mount"], **(exports.get(name) or volumes.get(name) or {})}
        closed = is_below(SHARED_SESSIONS, share["mount"]) and not int(found.get("mode", "1"), 8) & 1
        if name in owners or closed:
            told = {key: str(found.get(key, "")) for key in ("host", "path", "owner", "group", "mode")}
            yield {**told, "name": name, "application": owners.get(name, ""), "mounted": not found["host"]}
