# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: all_hosts
  short_description: The host pattern all, or an error if the inventory is empty
  version_added: 0.4.0
  author: The lvs.ha_web authors (@lvs)
  description: Without hosts, Ansible skips every play and succeeds. This filter fails instead, whatever the limit, and
    says what is wrong with each source. It does not fail a syntax check, or a listing of tasks or tags.
  positional: sources
  options:
    _input: {description: The variable C(groups)., type: dict, required: true}
    sources: {description: The variable C(ansible_inventory_sources)., type: list, elements: str, required: true}

EXAMPLES: |
  hosts: "{{ groups | lvs.ha_web.all_hosts(ansible_inventory_sources) }}"

RETURN:
  _value: {description: The pattern C(all)., type: str}
