# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role's one call. The topology has checked the applications."""

from __future__ import annotations

import json
from dataclasses import asdict, replace
from typing import Any

from .._inventory import plain
from .._role import Role
from .derived import guarded, placed, session_store, with_database
from .settings import URL


def configure(role: Role) -> dict[str, Any]:
    """``chosen`` is JSON, so that modules can hide it as one secret.

    Only ``with_sources``, for the controller, has the sources: a git address may hold a login.
    """
    hosts, pools, names = role.variable("apache_virtual_hosts"), role.variable("php_pools"), role.get("names")
    mounts = {share["name"]: share["mount"] for share in role.topology.get("shares", ())}
    wanted = [one for one in role.applications if not names or one.name in names]
    chosen = [placed(one, hosts, pools, mounts) for one in wanted] if role.topology else []
    entrances = plain(role.topology.get("applications", {}))
    urls = {name: one["url"] for name, one in entrances.items()}
    chosen = [replace(x, url=urls[x.name]).filled({URL: urls[x.name]}) if x.name in urls else x for x in chosen]
    secret = role.variable("__mariadb_secrets", {}).get("secret")
    if secret:
        chosen = [with_database(one, role.topology["database"]["vip"], secret) for one in chosen]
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
