# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: database_switchover}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/database/topology.yml

- name: Move the writer
  hosts: ha_web_database
  gather_facts: false
  tasks:
    - name: Move the VIP to another member
      ansible.builtin.include_role:
        name: lvs.ha_web.mariadb
        tasks_from: switchover
      vars:
        packages_installed: {}
        __mariadb_wanted: "{{ lookup('lvs.ha_web.argument', 'writer') or '' }}"
