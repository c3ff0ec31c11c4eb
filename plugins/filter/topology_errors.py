# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""All that is wrong with the declared cluster, as a report."""

from __future__ import annotations

DOCUMENTATION = r"""
name: topology_errors
short_description: All that is wrong with the cluster the inventory declares
version_added: 0.1.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - The report with which P(lvs.ha_web.topology#filter) would fail, as text.
  - Each error names the inventory item and the remedy.
  - An inventory source that Ansible could not read is an error too. Ansible itself only warns, and goes on without it.
  - Warns of variables whose names are almost those of the collection's roles, and of what is probably not meant.
  - Where the topology is wrong, the report goes on with what the roles would refuse.
options:
  _input:
    description: The variable C(hostvars).
    type: dict
    required: true
positional: groups
seealso:
  - plugin: lvs.ha_web.topology
    plugin_type: filter
extends_documentation_fragment:
  - lvs.ha_web.groups
"""

EXAMPLES = r"""
- name: Stop when the inventory does not describe a working cluster
  ansible.builtin.assert:
    that: __errors | length == 0
    fail_msg: "{{ __errors }}"
  vars:
    __errors: "{{ hostvars | lvs.ha_web.topology_errors(groups) }}"
  run_once: true
"""

RETURN = r"""
_value:
  description: The report; empty when nothing is wrong.
  type: str
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ansible.utils.display import Display

from ..module_utils._problems import report
from ..plugin_utils._ansible_private import data_loader
from ..plugin_utils._inventory import as_written, inventory
from ..plugin_utils._inventory_sources import unread
from ..plugin_utils._misspelt import unread_variables
from ..plugin_utils._roles import refusals
from ..plugin_utils._topology.build import build_all
from ..plugin_utils._topology.clusters import doubts
from ..plugin_utils._topology.model import TopologyError


def topology_errors(hostvars: Mapping[str, Any], groups: Mapping[str, Sequence[str]]) -> str:
    # What is missing would be told as a mistake, or taken out of the cluster.
    missing = unread(hostvars)
    if missing:
        return report(missing, "the inventory", "Ansible has read only a part of it, and no host was touched")
    written = as_written(hostvars)
    for words in unread_variables(groups, written):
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


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"topology_errors": topology_errors}
