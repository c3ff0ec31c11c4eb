# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: update_roles
  short_description: The roles that a rolling update applies to a host
  version_added: 0.6.0
  author: The lvs.ha_web authors (@lvs)
  description: Internal to the playbook C(rolling_update); it may change in any release.
  positional: tier, node
  options:
    _input: {description: The roles of each tier., type: dict, required: true}
    tier: {description: A tier or V(all)., type: str, required: true}
    node: {description: The host in the topology., type: dict, required: true}

EXAMPLES: |
  roles: "{{ tiers | lvs.ha_web.update_roles('all', ha_web_topology.nodes.host1) }}"

RETURN:
  _value: {description: Their names., type: list, elements: str}
