# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Breaks the database's writer for real, while another member writes rows through the VIP, and says what it saw:
#   ansible-playbook lvs.ha_web.database_rehearse -e rehearse_kill=network -e rehearse_confirm=true
---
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
        __mariadb_kill: "{{ rehearse_kill | default('mariadb') | lower }}"
        __mariadb_confirmed: "{{ rehearse_confirm | default(false) | bool }}"

    - name: Release the claim
      ansible.builtin.import_tasks: tasks/release_claim.yml
