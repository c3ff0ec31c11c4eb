# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: monitor_configuration
  short_description: Compute the Graphic Monitor's configuration for a node (deprecated)
  version_added: 0.3.0
  author: The lvs.ha_web authors (@lvs)
  description: The result holds no secret. Contacts no host.
  positional: groups, node, values
  options:
    _input: {type: dict, required: true, description: "The normalised topology."}
    groups: {type: dict, required: true, description: "The variable C(groups)."}
    node: {type: str, required: true, description: "The host."}
    values: {type: dict, required: true, description: "C(users), C(names), C(preempt) and C(version)."}

EXAMPLES: |
  result: "{{ ha_web_topology | lvs.ha_web.monitor_configuration(groups, 'lvs1', values) }}"

RETURN:
  _value:
    description: The C(service) configuration, the C(addresses) to listen on, and the C(hosts) that requests may name.
    type: dict
