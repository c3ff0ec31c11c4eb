# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check the inventory for errors
  lvs.ha_web.assert:
    that: __validate_errors | length == 0
    fail_msg: "{{ __validate_errors }}"
  run_once: true

- name: Publish the normalised topology to all hosts
  ansible.builtin.set_fact:
    "{{ __validate_fact }}": "{{ __validate_topologies | first }}"
  run_once: true
  # A password of VRRP may stand in it.
  no_log: true

- name: Publish the topologies of further clusters to their hosts
  ansible.builtin.set_fact:
    "{{ __validate_fact }}": "{{ __validate_member.0 }}"
  delegate_to: "{{ __validate_member.1 | default(inventory_hostname) }}"
  delegate_facts: true
  loop: "{{ __validate_topologies[1:] | subelements('groups.all') if ha_web_topology.cluster else [] }}"
  loop_control:
    loop_var: __validate_member
  run_once: true
  no_log: true
