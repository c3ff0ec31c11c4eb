# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: database_import}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/database/topology.yml

- name: Import a dump
  hosts: ha_web_database
  gather_facts: false
  tasks:
    - name: Load the dump on the writer
      ansible.builtin.include_role:
        name: lvs.ha_web.mariadb
        tasks_from: import
      vars:
        packages_installed: {}
        __mariadb_into: "{{ lookup('lvs.ha_web.argument', 'database') }}"
        __mariadb_dump: "{{ lookup('lvs.ha_web.argument', 'dump') }}"
        __mariadb_first: "{{ 'save' if lookup('lvs.ha_web.argument', 'import_overwrite') else '' }}"

- name: Empty caches
  ansible.builtin.import_playbook: plays/flush_caches.yml
  vars:
    __replaced_databases: "{{ [lookup('lvs.ha_web.argument', 'database')] if ha_web_topology.groups.database
      | map('extract', hostvars) | selectattr('__mariadb_imported.report', 'defined') else [] }}"
