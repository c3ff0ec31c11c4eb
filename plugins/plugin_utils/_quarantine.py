# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role quarantine's one call."""

from __future__ import annotations

import json
from typing import Any

from ..module_utils import _quarantine as layout
from ..module_utils._problems import report
from ._fields import Problems
from ._inventory import plain
from ._role import Role


def configure(role: Role, standing: str = "{}") -> dict[str, Any]:
    """``standing`` is what the service says of an audited host."""
    problems = Problems()
    probation = problems.seconds("quarantine_probation", "", role["probation"], (5, 3600), 60)
    return {
        "errors": report(problems.found, "the quarantine", "nothing was changed") if problems.found else "",
        "text": json.dumps({**_cluster(role), "probation": probation}, indent=1) + "\n" if role.topology else "",
        "track_files": [layout.DIRECTOR_FILE, layout.WRITER_FILE],
        "run": layout.RUN,
        "problems": _problems(layout.Standing(**json.loads(standing))),
    }


def _problems(standing: layout.Standing) -> list[dict[str, str]]:
    found = [(standing.doubt, "Run site.yml.")] if standing.outdated_disks else []
    found += [(f"is in quarantine: {standing.cause}", "See ha-web status.")] if standing.cause else []
    return [{"subject": "the host", "words": words, "remedy": remedy, "aspect": "services"} for words, remedy in found]


def _cluster(role: Role) -> dict[str, Any]:
    hosts, groups = plain(role.topology["quarantine"]), plain(role.topology["groups"])
    tiers = {name: groups[name] for name in ("directors", "web", "replicated_storage")}
    tiers["database"] = groups["database"] + groups["arbitrator"]
    servers = {name: plain(role.topology["nodes"][name]) for name in hosts if name in groups["web"]}
    return {
        "host": role.host,
        "hosts": hosts,
        "tiers": {tier: [one for one in hosts if one in names] for tier, names in tiers.items()},
        "addresses": {name: one["addresses"] for name, one in servers.items()},
        "ports": {name: sorted({x["port"] for x in one["listeners"]}) for name, one in servers.items()},
        "members": [one for one in hosts if one in groups["database"]],
        "vip": str(role.topology["database"]["vip"]),
        "bricks": role.other("glusterfs")["root"] if role.host in groups["replicated_storage"] else "",
    }
