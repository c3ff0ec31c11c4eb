# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role's one call."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ...module_utils._overlay import layout
from ...module_utils._problems import Problem, report
from .._fields import Problems
from .._inventory import plain
from .._role import Role
from .._topology.overlay.addresses import PREFIX
from . import host, links


def configure(role: Role, present: Sequence[str] = ()) -> dict[str, Any]:
    """``present`` are the hosts that have read their state, and perhaps probed their links."""
    problems = Problems()
    rate = problems.integer("overlay_connection_rate", "", role["connection_rate"], (10, 1_000_000), 0)
    limit = problems.integer("overlay_max_round_trip", "", role["max_round_trip"], (1, 1000), 0)
    if problems.found or not present:
        return {"errors": _report(problems.found)}
    overlay = plain(role.topology["overlay"])
    answers = {name: role.hostvars[name].get("__overlay_state", {}) for name in overlay["hosts"] if name in present}
    states = {name: plain(one) for name, one in answers.items() if "key" in one}
    own, state = overlay["hosts"][role.host], states[role.host]
    directors = plain(role.topology["groups"]["directors"])
    ports = _ports(role) if role.host in directors else {"served": [], "forwarded": []}
    problems.found += host.problems(role.host, overlay, state, [*ports["served"], *ports["forwarded"]])
    monitor = role.topology["monitor"]
    return {
        "errors": _report(problems.found),
        **own,
        **ports,
        "layout": {name.lower(): value for name, value in vars(layout).items() if _is_constant(name, value)},
        "address": role.node["address"],
        "prefix": PREFIX,
        "rate": rate,
        "own_ports": _ports(role)["served"],
        "monitor_port": monitor["port"] if role.host in monitor["hosts"] else 0,
        "arrivals": host.arrivals(own, overlay, state, floats=role.host in directors),
        "holders": sorted(overlay["hosts"][name]["number"] for name in directors if overlay["floating_address"]),
        "peers": list(_peers(role, overlay["hosts"], states)),
        "mtu": links.mtu(states, whole=len(states) == len(overlay["hosts"])),
        "links": links.verdict(states, overlay["port"], limit),
    }


def doubts(role: Role) -> Iterator[Problem]:
    if not boolean(role.variable("ha_web_firewall", True), strict=False):
        yield Problem("ha_web_firewall", "is false, so the internet reaches all ports of the hosts.", "Remove it.")


def _is_constant(name: str, value: object) -> bool:
    return name.isupper() and isinstance(value, (str, int))


def _report(problems: Sequence[Problem]) -> str:
    return report(problems, "the overlay", "nothing was changed") if problems else ""


def _ports(role: Role) -> dict[str, list[int]]:
    """The ports of the services, by whether this host is one of their servers."""
    found: dict[str, list[int]] = {"served": [], "forwarded": []}
    for service in role.topology["virtual_services"]:
        serves = any(one["name"] == role.host for one in service["real_servers"])
        ports = [one["port"] for one in service["endpoints"]] or [service["port"]]
        found["served" if serves else "forwarded"] += map(int, ports)
    return found


def _peers(role: Role, hosts: Mapping[str, Any], states: Mapping[str, host.State]) -> Iterator[dict[str, Any]]:
    """A host outside the run keeps the key that this one knows."""
    for name, one in hosts.items():
        key = states.get(name, {}).get("key") or states[role.host]["peers"].get(str(one["number"]))
        if key and name != role.host:
            address = role.topology["nodes"][name]["address"]
            line = f"{key} {one['endpoint']} {one['tunnel_address']} {address}\n"
            yield {**one, "name": name, "line": line, "present": name in states}
