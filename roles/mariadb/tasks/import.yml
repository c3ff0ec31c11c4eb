# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check the arguments
  lvs.ha_web.assert:
    that: not error
    fail_msg: "{{ error }}"
  vars:
    declared: "{{ __mariadb_config.databases | map(attribute='name') }}"
    error: "{{ 'Name a declared database with -e database=NAME. Declared are: ' ~ declared | join(', ') ~ '.'
      if __mariadb_into | default('') not in declared
      else 'Name a file on the controller with -e dump=PATH. There is none at ' ~ __mariadb_dump ~ '.'
      if __mariadb_dump | lvs.ha_web.controller_path is not file else '' }}"
  run_once: true
  any_errors_fatal: true

- name: Read the state of all members
  ansible.builtin.import_tasks: inspect.yml

- name: Check that the writer is in this run
  lvs.ha_web.assert:
    that: __mariadb_plan.writer in __mariadb_hosts
    fail_msg: The database has no writer, or --limit leaves it out. Nothing was imported.
  run_once: true
  any_errors_fatal: true

- name: Import the dump
  when: inventory_hostname == __mariadb_plan.writer
  check_mode: false
  block:
    - name: Create a folder for the dump
      ansible.builtin.tempfile:
        state: directory
        path: /var/tmp
        prefix: ha-web-import-
      register: __mariadb_upload
      changed_when: false

    - name: Upload the dump
      ansible.builtin.copy:
        src: "{{ __mariadb_dump | lvs.ha_web.controller_path }}"
        dest: "{{ __mariadb_upload.path }}/dump"
        mode: "0600"
      diff: false
      changed_when: false

    - name: Load the dump into a staging database, then put it in place; a large one takes long
      lvs.ha_web.galera_import:
        path: "{{ __mariadb_upload.path }}/dump"
        database: "{{ __mariadb_into }}"
        first: "{{ __mariadb_first | default(omit, true) }}"
      check_mode: "{{ ansible_check_mode }}"
      register: __mariadb_imported

    - name: Note whether views wait for another database
      ansible.builtin.set_fact:
        __mariadb_lack_views: "{{ __mariadb_lack_views | default([]) + [__mariadb_into] }}"
      when: __mariadb_imported.waiting | length > 0

    - name: Show the result
      ansible.builtin.debug:
        msg: "{{ __mariadb_imported.report | join('\n') | lvs.ha_web.readable }}"
  always:
    - name: Remove the uploaded dump
      ansible.builtin.file:
        path: "{{ __mariadb_upload.path }}"
        state: absent
      changed_when: false
      when: __mariadb_upload.path is defined
