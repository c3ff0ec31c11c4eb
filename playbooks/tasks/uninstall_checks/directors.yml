# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# They send to it until they are told otherwise, which is work of site.yml.
- name: Read the IPVS tables of the remaining directors
  lvs.ha_web.ipvs_info:
    statistics: false
  delegate_to: "{{ item }}"
  loop: "{{ ha_web_topology.groups.directors | difference(ansible_play_hosts_all) }}"
  register: uninstall_tables
  run_once: true
  # The next task refuses where a director is unreachable. One without IPVS sends nothing.
  failed_when: false
  ignore_unreachable: true
  # Otherwise one unreachable host ends the play for all.
  ignore_errors: true

- name: Check that no director still sends to the node
  lvs.ha_web.assert:
    that: item is reachable and destinations | map(attribute='address') | intersect(addresses) == []
    fail_msg: >-
      {{ item.item }} may still send requests to {{ inventory_hostname }}. Nothing was changed.
      Move {{ inventory_hostname }} from web to retired and run lvs.ha_web.site, which drains it, or uninstall the
      directors too. To skip a director that is gone for good, add -e uninstall_force=true.
  loop: "{{ uninstall_tables.results | default([]) }}"
  loop_control:
    label: "{{ item.item }}"
  when: addresses | length > 0 and inventory_hostname not in ha_web_topology.groups.directors
  vars:
    addresses: "{{ ha_web_topology.nodes[inventory_hostname].addresses | default([]) }}"
    destinations: "{{ item.services | default([]) | map(attribute='destinations') | flatten }}"
