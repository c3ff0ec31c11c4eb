# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What nginx must do between its own change and that of the directors. Each filter has its page beside this file."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ..plugin_utils._fields import Problems
from ..plugin_utils._inventory import plain
from ..plugin_utils._keepalived.pool import sent_ports, web_ports
from ..plugin_utils._nginx.sites import read_sites

Entries = Sequence[Mapping[str, Any]]


def ports_in_transition(table: Entries, virtual_services: Entries, node: Mapping[str, Any]) -> dict[str, list[Any]]:
    table, heard = plain(table), {one["port"] for one in node["listeners"]}
    former = {old: new for old, new in web_ports(table, plain(virtual_services), node["addresses"]) if old not in heard}
    sent = sent_ports(table)
    return {
        "awaited": sorted(heard - sent - set(former.values())) if sent else [],
        "former": [{"port": old, "successor": new} for old, new in sorted(former.items())],
    }


def sites_in_transition(sites: Any, transition: Mapping[str, Any]) -> Any:
    if not any(transition.values()) or not isinstance(sites, list):
        return sites
    return [_in_transition(site, transition["awaited"], transition["former"]) for site in plain(sites)]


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
        changed["tls"] = {**given["tls"], "ports": with_former(site.tls.ports)}
        if given.get("redirect") in (None, True, "https") and set(site.tls.ports) & set(awaited):
            changed["redirect"] = False
    return changed


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {one.__name__: one for one in (ports_in_transition, sites_in_transition)}
