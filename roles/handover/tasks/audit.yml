# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read PHP's version, on a director that is a web server too
  ansible.builtin.import_role:
    name: lvs.ha_web.php
    tasks_from: version
  when: inventory_hostname in ha_web_topology.groups.web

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
    interfaces: "{{ (named | select | list + ([usual] if '' in named else [])) | unique if __handover_wanted else [] }}"
    named: "{{ ha_web_topology.virtual_routers | rejectattr('own_hosts') | map(attribute='members') | map('dict2items')
      | flatten | selectattr('key', 'eq', inventory_hostname) | map(attribute='value.interface') }}"
    usual: "{{ ansible_facts | lvs.ha_web.interface_with(ha_web_topology.nodes[inventory_hostname].address) }}"
