# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: database_recover}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/database/topology.yml

- name: Recover the database
  hosts: ha_web_database
  gather_facts: false
  tasks:
    - name: Start the cluster from the newest data
      ansible.builtin.include_role:
        name: lvs.ha_web.mariadb
        tasks_from: recover
      vars:
        packages_installed: {}
        __mariadb_without: "{{ lookup('lvs.ha_web.argument', 'without') }}"
