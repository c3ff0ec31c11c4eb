# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Loads a dump into an empty database, its MyISAM tables converted to InnoDB:
#   ansible-playbook lvs.ha_web.database_import -e database=blog -e dump=blog.sql.gz
# With -e import_overwrite=true the database need not be empty: all in it is saved to a file, and then replaced.
---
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
        __mariadb_into: "{{ database | default('') | string }}"
        __mariadb_dump: "{{ dump | default('') }}"
        __mariadb_first: "{{ 'save' if import_overwrite | default(false) | bool else '' }}"
