# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check the database
  hosts: "{{ ['ha_web_database', 'ha_web_former_database'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tags: [mariadb]
  tasks:
    - name: Check that a database that goes is meant to
      lvs.ha_web.assert:
        that: ha_web_database_vip is defined
        fail_msg: >-
          {{ inventory_hostname }} is a member of a database, and
          {{ 'the group database is empty' if ha_web_topology.overlay.network else 'ha_web_database_vip is not set' }}.
          Nothing was changed. Undo that, or set ha_web_database_vip: false to stop the database.
      when: ha_web_topology.database.members | length == 0

    - name: Read the state of a former member
      lvs.ha_web.galera_info:
        host: "{{ inventory_hostname }}"
      register: ha_web_former_member
      when: "'ha_web_former_database' in group_names"

    - name: Check that a former member takes no rows along
      lvs.ha_web.assert:
        that: not (ha_web_former_member.serving and ha_web_former_member.own_rows)
        fail_msg: >-
          {{ inventory_hostname }} has rows that do not replicate, in {{ ha_web_former_member.own_rows | join(', ') }}.
          Nothing was changed. Keep it in the group database for one run, which sends them to the others.
      when: "'ha_web_former_database' in group_names and ha_web_topology.database.members | length > 0"

    - name: Check the members
      ansible.builtin.include_role:
        name: lvs.ha_web.mariadb
        tasks_from: preflight
        apply: {tags: [mariadb]}
      vars:
        own: "{{ ha_web_topology.groups.all + ha_web_topology.groups.retired }}"
        __mariadb_leaving: "{{ groups['ha_web_former_database'] | default([]) | select('in', own)
          | map('extract', hostvars, 'ha_web_former_member') | map(attribute='address', default='') }}"
        __mariadb_clients: "{{ ha_web_topology.groups.web | map('extract', hostvars)
          | selectattr('ha_web_traces.stdout_lines', 'defined')
          | selectattr('ha_web_traces.stdout_lines', 'contains', 'database_client')
          | map(attribute='inventory_hostname') }}"
      when: "'ha_web_database' in group_names"
