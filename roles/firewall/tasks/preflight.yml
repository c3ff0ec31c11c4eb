# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that the host belongs to the cluster
  lvs.ha_web.assert:
    that: inventory_hostname in ha_web_topology.nodes
    fail_msg: >-
      {{ inventory_hostname }} is neither in one of the cluster's groups ({{ tiers | join(', ') }})
      nor a real server of a virtual service.
  vars:
    tiers: "{{ ha_web_topology.tiers | map(attribute='group') | reject('match', 'ha_web_') }}"

- name: Gather the state of the firewall
  ansible.builtin.import_tasks: gather.yml

- name: Compute the firewall ruleset
  ansible.builtin.set_fact:
    __firewall_config: "{{ lookup('lvs.ha_web.role', 'firewall', connection=lines[0], former=lines[1:] | join) }}"
  vars:
    lines: "{{ __firewall_host.stdout.split('\n', 1) }}"

- name: Check that the firewall rules are valid and do not lock Ansible out
  lvs.ha_web.assert:
    that: not __firewall_config.errors
    fail_msg: "{{ __firewall_config.errors }}"
