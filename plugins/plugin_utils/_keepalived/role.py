# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role keepalived's part of the lookup ``role``."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from .._fields import Entry, Problems
from .._role import Role
from .._topology.declared.routers import PREEMPT_DELAYS
from .host import describe, hosts_of, readiness, routers_of, vrid_errors

Answers = Sequence[Mapping[str, Any]]


def configure(
    role: Role, heard: Answers | None = None, states: Answers = (), peers: Sequence[str] = (), leaving: Answers = ()
) -> dict[str, Any]:
    """Return the host's part in VRRP and IPVS.

    Args:
        role: its variables.
        heard: results of the module vrrp_info. Adds ``interfaces`` and ``ids``, which may need facts.
        states: what directors have said of their keepalived, for ``readiness``.
        peers: the directors that may take over.
        leaving: IPVS services with the servers that leave, for ``leaving_hosts``.
    """
    topology, host = role.topology, role.host
    if not topology:
        return {"errors": ""}
    found = describe(topology, host, boolean(role["preempt"], strict=False))
    found["readiness"] = readiness(states, host, peers)
    found["leaving_hosts"] = hosts_of(leaving, role.hostvars, topology) if leaving else []
    if heard is not None:
        routers = routers_of(topology, host)
        places = [(str(one["members"][host]["interface"] or role["interface"]), one["vrid"]) for one in routers]
        found["interfaces"] = list(dict(places))
        found["ids"] = [f"{interface} {vrid}" for interface, vrid in places]
    speakers = [speaker for result in heard or () for speaker in result.get("speakers", ())]
    return {**found, "errors": "\n".join(vrid_errors(topology, host, speakers))}


def check_cluster(role: Role, problems: Problems) -> None:
    problems.seconds("keepalived_preempt_delay", "", role["preempt_delay"], PREEMPT_DELAYS, 0)
    Entry(problems, "keepalived_interface", {"interface": role["interface"] or None}, ["interface"]).interface()
