# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: validate}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  tags: [always]
  vars:
    multiple_clusters: true

- name: Validate the variables of roles
  ansible.builtin.import_playbook: plays/check_roles.yml

- name: Summary
  hosts: all
  gather_facts: false
  tags: [always]
  tasks:
    - name: Summarise the services
      ansible.builtin.debug:
        msg: "{{ report | lvs.ha_web.readable }}"
      vars:
        report: "{{ ha_web_topology.summary | join('\n') }}\n"
      # Once for each cluster.
      when: inventory_hostname == (ha_web_topology.groups.all | select('in', ansible_play_hosts) | first | default(''))
