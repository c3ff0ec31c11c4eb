# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: update_order
  short_description: The hosts of a rolling update, in the order of their turns
  version_added: 0.6.0
  author: The lvs.ha_web authors (@lvs)
  description: Internal to the playbook C(rolling_update); it may change in any release.
  positional: tier, single_points
  options:
    _input: {description: The variables of each host., type: list, required: true}
    tier: {description: A tier or V(all)., type: str, required: true}
    single_points: {description: The hosts that have no stand-in., type: raw, required: true}

EXAMPLES: |
  hosts: "{{ ansible_play_hosts | map('extract', hostvars) | lvs.ha_web.update_order('web', []) }}"

RETURN:
  _value: {description: Their names., type: list, elements: str}
