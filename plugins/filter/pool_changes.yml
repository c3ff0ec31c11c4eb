# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: pool_changes
  short_description: Compute which destinations leave a director's IPVS table, and which must be added first
  version_added: 0.2.0
  author: The lvs.ha_web authors (@lvs)
  description:
    - Compares the kernel's table with the topology. A destination leaves if keepalived manages it and the topology no
      longer declares it, or if its forwarding changes.
    - If a service would have no server meanwhile, new ones are added first; if there are none, nothing leaves.
    - A destination that was draining and stays after all is added again, as is one with another weight than declared.
    - A sorry server of the topology does not leave, nor does a service that keepalived does not manage.
  options:
    _input:
      description: RV(lvs.ha_web.ipvs_info#module:services).
      type: list
      elements: dict
      required: true
    keepalived:
      description:
        - The lines of the director's files C(/etc/keepalived/**.conf), before they change, each as C(FILE:NUMBER:TEXT).
        - Without them, whatever the topology does not declare leaves.
      type: str
    weighed:
      description:
        - Track files that hold another number than 0. Servers that an operator has drained are not added.
      version_added: 0.3.0
      type: list
      elements: str
      default: []
  positional: virtual_services, keepalived, weighed
  seealso:
    - module: lvs.ha_web.ipvs
  extends_documentation_fragment:
    - lvs.ha_web.virtual_services
EXAMPLES: |
  - name: Drain what leaves
    lvs.ha_web.ipvs:
      state: drained
      drain_timeout: 30
      services: "{{ (table.services | lvs.ha_web.pool_changes(ha_web_topology.virtual_services, before)).leave }}"
RETURN:
  _value:
    description: Two lists, each of what O(lvs.ha_web.ipvs#module:services) takes.
    type: dict
    contains:
      enter:
        description: For O(lvs.ha_web.ipvs#module:state=present).
        type: list
        elements: dict
      leave:
        description: For O(lvs.ha_web.ipvs#module:state=drained).
        type: list
        elements: dict
