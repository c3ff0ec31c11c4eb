# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role's one call."""

from __future__ import annotations

import json
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from .._inventory import plain
from .._mail.role import submission
from .._role import Role
from .package import package
from .status import settings, updates

_LISTS_VALID = "packages_cache_valid_time"


def configure(role: Role, status: bool = False) -> dict[str, Any]:
    """Return the package, or with ``status`` the settings of its commands."""
    if not status:
        return {"errors": "", **package()}
    topology = plain(role.topology)
    found = settings(topology, role.host, role.applications if "web" in role.node["tiers"] else [])
    found["mail"] = submission(role) if "web" in role.node["tiers"] or "mail" in role.node["roles"] else {}
    preempt = boolean(role.other("keepalived")["preempt"], strict=False)
    found["updates"] = updates(topology, role.host, preempt, int(role.other("packages").variable(_LISTS_VALID)))
    return {
        "errors": "",
        "text": f"{json.dumps(found, indent=1)}\n",
        **{key: found[key] for key in ("listen", "allowed")},
    }
