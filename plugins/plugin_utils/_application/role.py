# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role's one call. The topology has checked the applications."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import asdict, replace
from typing import Any

from ...module_utils._application.model import Application
from .._inventory import plain
from .._role import Role
from .derived import guarded, placed, session_store, with_database
from .settings import URL


def configure(role: Role) -> dict[str, Any]:
    """``chosen`` is JSON, so that modules can hide it as one secret.

    Only ``with_sources``, for the controller, has the sources: a git address may hold a login.
    """
    hosts, names = role.variable("apache_virtual_hosts"), role.get("names")
    wanted = [one for one in role.applications if not names or one.name in names]
    chosen = configured(role, wanted) if role.topology else []
    entrances = plain(role.topology.get("applications", {}))
    return {
        "errors": "",
        "databases": [one.database for one in wanted if one.database],
        "declared": [one.name for one in role.applications],
        "sessions": session_store([one["path"] for one in role.node.get("mounts", [])], role.applications),
        "chosen": json.dumps({one.name: asdict(replace(one, source="")) for one in chosen}),
        "with_sources": json.dumps({one.name: asdict(one) for one in chosen}),
        "visits": [
            {"name": one.name, "pages": one.warm or ["/"], "guarded": guarded(one, hosts), "installer": one.installer}
            | entrances[one.name]
            for one in chosen
            if entrances.get(one.name, {}).get("address")
        ],
    }


def configured(role: Role, applications: Sequence[Application]) -> list[Application]:
    """Return them as this web server has them: with user, shares, address and database."""
    hosts, pools = role.variable("apache_virtual_hosts"), role.variable("php_pools")
    mounts = {share["name"]: share["mount"] for share in role.topology.get("shares", ())}
    urls = {name: str(one["url"]) for name, one in role.topology.get("applications", {}).items()}
    found = [placed(one, hosts, pools, mounts) for one in applications]
    found = [replace(x, url=urls[x.name]).filled({URL: urls[x.name]}) if x.name in urls else x for x in found]
    secret = role.variable("__mariadb_secrets", {}).get("secret")
    return [with_database(one, role.topology["database"]["vip"], secret) for one in found] if secret else found
