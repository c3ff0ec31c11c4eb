# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The role validate: the inventory's topology, or all that is wrong with it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible.utils.display import Display

from ..module_utils._problems import report
from ._ansible_private import data_loader
from ._inventory import as_written, inventory, topologies
from ._inventory_sources import unread
from ._misspelt import unread_groups, unread_variables
from ._roles import refusals
from ._topology.build import build_all
from ._topology.clusters import doubts
from ._topology.model import TopologyError


def topology_errors(hostvars: Mapping[str, Any], groups: Mapping[str, Sequence[str]]) -> str:
    # What is missing would be told as a mistake, or taken out of the cluster.
    missing = unread(hostvars)
    if missing:
        return report(missing, "the inventory", "Ansible has read only a part of it, and no host was touched")
    written = as_written(hostvars)
    for words in (*unread_groups(groups), *unread_variables(groups, written)):
        Display().warning(words)
    try:
        built = build_all(groups, lambda own: inventory(hostvars, own, written))
    except TopologyError as error:
        # The run ends here, before the roles are asked.
        loader = data_loader(hostvars)
        more = refusals(groups.get("all", ()), lambda host: {**written(host), "hostvars": hostvars}, loader)
        return f"{error}\n{more}".rstrip()
    for words in doubts(built, lambda: inventory(hostvars, groups, written)):
        Display().warning(words)
    return ""


def topology(hostvars: Mapping[str, Any], groups: Mapping[str, Sequence[str]]) -> dict[str, Any]:
    found: list[dict[str, Any]] = topologies(hostvars, groups)
    if len(found) > 1:
        raise AnsibleFilterError(f"The inventory has {len(found)} clusters. Use the filter lvs.ha_web.topologies.")
    return found[0]
