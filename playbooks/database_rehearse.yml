# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: database_rehearse}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/database/topology.yml

- name: Rehearse a failover of the database
  hosts: ha_web_database
  gather_facts: false
  tasks:
    - name: Claim the cluster
      ansible.builtin.import_tasks: tasks/claim.yml

    - name: Break the writer, and measure
      ansible.builtin.include_role:
        name: lvs.ha_web.mariadb
        tasks_from: rehearse
      vars:
        packages_installed: {}
        __mariadb_kill: "{{ lookup('lvs.ha_web.argument', 'rehearse_kill', of='database_rehearse') }}"
        __mariadb_confirmed: "{{ lookup('lvs.ha_web.argument', 'rehearse_confirm') }}"

    - name: Release the claim
      ansible.builtin.import_tasks: tasks/release_claim.yml
