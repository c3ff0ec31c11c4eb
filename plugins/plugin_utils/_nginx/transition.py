# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The ports that nginx must serve between its own change and that of the directors."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .._fields import Problems
from .._keepalived.pool import sent_ports, web_ports
from .sites import read_sites, tls_mapping

Entries = Sequence[dict[str, Any]]


def ports_in_transition(table: Entries, virtual_services: Entries, node: Mapping[str, Any]) -> dict[str, list[Any]]:
    """``awaited``: new ports that no director sends to yet. ``former``: old ports still in use, with successors."""
    heard = {one["port"] for one in node["listeners"]}
    former = {old: new for old, new in web_ports(table, virtual_services, node["addresses"]) if old not in heard}
    sent = sent_ports(table)
    return {
        "awaited": sorted(heard - sent - set(former.values())) if sent else [],
        "former": [{"port": old, "successor": new} for old, new in sorted(former.items())],
    }


def sites_in_transition(sites: Any, transition: Mapping[str, Any]) -> Any:
    """Add the former ports, and hold back redirects to awaited ones."""
    if not any(transition.values()) or not isinstance(sites, list):
        return sites
    return [_in_transition(site, transition["awaited"], transition["former"]) for site in sites]


def _in_transition(given: Any, awaited: Sequence[int], former: Entries) -> Any:
    def with_former(ports: Sequence[int]) -> list[int]:
        return list(dict.fromkeys([*ports, *(one["port"] for one in former if one["successor"] in ports)]))

    problems = Problems()
    sites = read_sites(problems, [given], None, None)
    if problems.found:
        return given
    site, changed = sites[0], dict(given)
    if site.ports:
        changed["ports"] = with_former(site.ports)
    if site.tls:
        changed["tls"] = {**tls_mapping(given["tls"]), "ports": with_former(site.tls.ports)}
        if given.get("redirect") in (None, True, "https") and set(site.tls.ports) & set(awaited):
            changed["redirect"] = False
    return changed
