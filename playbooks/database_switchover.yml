# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Moves the database's VIP from the writer to another member, and leaves it there:
#   ansible-playbook lvs.ha_web.database_switchover
#   ansible-playbook lvs.ha_web.database_switchover -e writer=db2
---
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
        __mariadb_wanted: "{{ writer | default('') }}"
