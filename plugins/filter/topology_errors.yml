# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: topology_errors
  short_description: All errors of the cluster that the inventory declares
  version_added: 0.1.0
  author: [The lvs.ha_web authors (@lvs)]
  description:
    - The report with which P(lvs.ha_web.topology#filter) would fail, and then the errors in the roles' variables. Each
      error names the item and the remedy. An inventory source that Ansible could not read is an error too.
    - Warns of misspelt variables, and of what is probably not meant.
  positional: groups
  options:
    _input: {description: The variable C(hostvars)., type: dict, required: true}
    groups: {description: The variable C(groups)., type: dict, required: true}
EXAMPLES: |
  result: "{{ hostvars | lvs.ha_web.topology_errors(groups) }}"
RETURN:
  _value:
    description: The report; empty if there are no errors.
    type: str
