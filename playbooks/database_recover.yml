# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Starts a database that does not come back by itself, from the member with the newest data:
#   ansible-playbook lvs.ha_web.database_recover
#   ansible-playbook lvs.ha_web.database_recover -e without=db3
# It needs an answer of every member. Those of "without" are left out, and what only they have is lost.
---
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
        __mariadb_without: "{{ without | default([]) }}"
