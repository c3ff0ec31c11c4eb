# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""All hosts of the inventory, of which there must be some."""

from __future__ import annotations

DOCUMENTATION = r"""
name: all_hosts
short_description: All hosts of the inventory, of which there must be some
version_added: 0.4.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - The pattern C(all), for the hosts of a play.
  - Where Ansible has found no host it skips every play and ends well. This filter fails instead, and says what is wrong
    with each source. It does so whatever the limit, but not where plays are only listed or their syntax is checked.
options:
  _input:
    description: The variable C(groups).
    type: dict
    required: true
  sources:
    description: The variable C(ansible_inventory_sources).
    type: list
    elements: str
    required: true
positional: sources
"""

EXAMPLES = r"""
- name: Check the topology before any host is touched
  hosts: "{{ groups | lvs.ha_web.all_hosts(ansible_inventory_sources) }}"
  gather_facts: false
  roles:
    - role: lvs.ha_web.validate
"""

RETURN = r"""
_value:
  description: The pattern.
  type: str
  sample: all
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ansible import context
from ansible.errors import AnsibleFilterError

from ..module_utils._problems import report
from ..plugin_utils._inventory_sources import without_hosts

_ONLY_LOOKING = ("syntax", "listtasks", "listtags")


def all_hosts(groups: Mapping[str, Sequence[str]], sources: Sequence[str]) -> str:
    if not groups["all"] and not any(context.CLIARGS.get(option) for option in _ONLY_LOOKING):
        found = [problem for source in sources for problem in without_hosts(source)]
        raise AnsibleFilterError(report(found, "the inventory", "there is no host, and nothing was done"))
    return "all"


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"all_hosts": all_hosts}
