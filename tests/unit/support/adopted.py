# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The topology of a configuration made by hand."""

from __future__ import annotations

from typing import Any

from ansible_collections.lvs.ha_web.plugins.plugin_utils._adopt.inventory import Adopted
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.declared.inventory import Inventory

ADDRESSES = {"lvs1": ["192.0.2.11", "2001:db8::11"], "lvs2": ["192.0.2.12", "2001:db8::12"]}


def topology(found: Adopted) -> Any:
    everywhere, hosts = found.inventory["all"]["vars"], found.inventory["all"]["children"]["directors"]["hosts"]
    groups = {"all": list(hosts), "directors": list(hosts)}
    return build(Inventory(groups, lambda host, variable: hosts[host].get(variable, everywhere.get(variable))))
