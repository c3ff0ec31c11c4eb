# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The database's own playbooks begin with it.
---
- name: Validate the topology
  ansible.builtin.import_playbook: ../topology.yml
  tags: [always]
  vars:
    works_on: "{{ ha_web_topology.groups.database }}"

- name: Check the inventory
  hosts: all
  gather_facts: false
  tasks:
    - name: Check that the cluster has a database
      lvs.ha_web.assert:
        that: "'ha_web_database' in groups"
        fail_msg: >-
          The cluster has no database. Put hosts into the group database, and set ha_web_database_vip unless they are
          in an overlay.
      run_once: true
      any_errors_fatal: true
