# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: firewall_errors
  short_description: Check a host's firewall settings (deprecated)
  version_added: 0.2.0
  author: The lvs.ha_web authors (@lvs)
  description: Reports invalid variables of the role P(lvs.ha_web.firewall#role), and rules that would lock Ansible out.
  positional: unstated, connection
  options:
    _input: {description: The role's variables without their prefix., type: dict, required: true}
    unstated: {description: The node's C(unstated) in the topology., type: list, elements: str, default: []}
    connection: {description: The value of E(SSH_CONNECTION) on the host., type: str, default: ""}

EXAMPLES: |
  errors: "{{ {'ssh_ports': [22], 'ssh_from': [], 'allow': [], 'raw': []} | lvs.ha_web.firewall_errors }}"

RETURN:
  _value: {description: The error report; empty if there are no errors., type: str}
