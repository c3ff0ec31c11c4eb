# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Audit connection handover
  lvs.ha_web.ensure:
    steps: "{{ __handover_steps }}"
    audit:
      effective:
        - {interfaces: "{{ interfaces }}", parameter: arp_ignore, values: [1, 2]}
        - {interfaces: "{{ interfaces }}", parameter: arp_announce, values: [2]}
    present: "{{ __handover_wanted }}"
  register: __handover_audit
  no_log: true
  vars:
    interfaces: "{{ places.interfaces if __handover_wanted else [] }}"
    places: "{{ ha_web_topology | lvs.ha_web.vrrp_places(inventory_hostname, usual) }}"
    usual: "{{ ansible_facts | lvs.ha_web.interface_with(ha_web_topology.nodes[inventory_hostname].address) }}"
