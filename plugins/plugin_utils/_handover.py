# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role handover."""

from __future__ import annotations

from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ._fields import Problems
from ._role import Role
from ._topology.model import endpoint, family


def configure(role: Role, php: str = "") -> dict[str, Any]:
    """Return what a director needs to drain one that serves and shuts down; ``php`` is the version of its PHP."""
    if not role.node:
        return {"errors": ""}
    topology, node = role.topology, role.node
    serving, port = list(topology["handover"]["serving"]), topology["handover"]["port"]
    others = [one["address"] for one in topology["directors"] if one["name"] != role.host]
    sources = {family(one): one for one in reversed([node["address"], *node["addresses"]])}
    return {
        "errors": "",
        # Only among several directors do heartbeats take it out of the table, however short its reboot is.
        "drains": bool(serving and others),
        "listen": endpoint(node["address"], port),
        "needed_units": [
            *([f"php{php}-fpm.service"] if php else []),
            *(f"ha-web-vip@{vip}.service" for vip in node["local_vips"]),
            *(mount["unit"] for mount in node["mounts"]),
        ],
        "shutdown": {
            "port": port,
            "directors": {one: sources[family(one)] for one in others if family(one) in sources},
            "servers": [list(topology["nodes"][host]["addresses"]) for host in serving],
            "own": node["addresses"],
            "vips": node["local_vips"],
        },
    }


def check_cluster(role: Role, problems: Problems) -> None:
    if role.topology["handover"]["serving"] and not boolean(role["enabled"], strict=False):
        problems.add("handover_enabled", "is false, but directors that are real servers need handover.", "Remove it.")
    elif role.topology["overlay"]["network"] and not boolean(role["enabled"], strict=False):
        problems.add("handover_enabled", "is false, but the entrances of an overlay need handover.", "Remove it.")
