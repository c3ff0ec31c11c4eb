# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: ports_in_transition
  short_description: The ports of a web server on which directors and inventory differ
  version_added: 0.5.0
  author: The lvs.ha_web authors (@lvs)
  description: Internal to the playbook C(site); it may change in any release.
  positional: virtual_services, node
  options:
    _input:
      description: RV(lvs.ha_web.ipvs_info#module:services) of the directors.
      type: list
      required: true
    virtual_services:
      description: Those of the topology.
      type: list
      required: true
    node:
      description: The web server, of the topology.
      type: dict
      required: true

EXAMPLES: |
  result: "{{ table.services | lvs.ha_web.ports_in_transition(services, node) }}"

RETURN:
  _value:
    description:
      - C(awaited), new ports that no director sends to yet.
      - C(former), each C(port) that a web service still leads to, with its C(successor).
    type: dict
