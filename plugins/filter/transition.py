# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What nginx must do between its own change and that of the directors. Each filter has its page beside this file."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils._nginx.sites import tls_ports
from ansible_collections.lvs.ha_web.plugins.plugin_utils._inventory import plain
from ansible_collections.lvs.ha_web.plugins.plugin_utils._pool import ports_of

Entries = Sequence[Mapping[str, Any]]


def ports_in_transition(table: Entries, virtual_services: Entries, node: Mapping[str, Any]) -> dict[str, list[int]]:
    sent, kept = ports_of(plain(table), plain(virtual_services), plain(node["addresses"]))
    heard = {one["port"] for one in node["listeners"]}
    return {"awaited": sorted(heard - sent) if sent else [], "former": sorted(kept - heard)}


def without_redirects_to(sites: Any, ports: Sequence[int]) -> Any:
    if not ports or not isinstance(sites, list):
        return sites
    return [
        {**site, "redirect": False} if _redirects(site) and tls_ports([site]) & set(ports) else site
        for site in plain(sites)
    ]


def _redirects(site: Any) -> bool:
    return isinstance(site, dict) and site.get("redirect") in (None, True, "https")


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {one.__name__: one for one in (ports_in_transition, without_redirects_to)}
