# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Validate the topology
  ansible.builtin.import_playbook: ../topology.yml
  vars:
    works_on: "{{ ha_web_topology.groups.web }}"

- name: Check the arguments
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  vars:
    whole: "{{ restore_site | default(false) | bool }}"
    restores: "{{ [whole, restore_database is defined, restore_folder is defined] | select | list }}"
    jobs: "{{ [backup_now | default(false), prove_now | default(false)] | map('bool') | select | list }}"
    databases: "{{ ha_web_topology.database.databases | map(attribute='name') | reject('eq', 'ha_web_scheduler') }}"
    needed: "{{ ha_web_topology.groups.web + ha_web_topology.groups.database }}"
    options: "{{ q('ansible.builtin.varnames', '^restore_(from|into|overwrite)$') }}"
    rules:
      - broken: "{{ not ha_web_topology.backup.declared }}"
        words: The inventory has no ha_web_backup. Declare the repository and its password there.
      - broken: "{{ restores | length > 1 or (restores and jobs) is truthy }}"
        words: Ask for one thing at a time.
      - broken: "{{ (options and not restores) is truthy
          or '' in [restore_database | default(0), restore_folder | default(0)] }}"
        words: Say what to restore, with -e restore_database=NAME, restore_folder=PATH or restore_site=true.
      - broken: "{{ whole and restore_into is defined }}"
        words: restore_into is for a database or a folder.
      - broken: "{{ restore_folder is defined and restore_into | default('/') | string is not match('/') }}"
        words: restore_into is no absolute path.
      - broken: "{{ restore_database is defined
          and restore_into | default(restore_database) | string not in databases }}"
        words: "Name a declared database, or put the backup into one with -e restore_into=NAME. Declared are:
          {{ databases | join(', ') or 'none' }}."
      - broken: "{{ (whole or restore_database is defined) and needed is not subset(ansible_play_hosts_all) }}"
        words: The limit leaves out web servers or members of the database. Run it without.
  tasks:
    - name: Check the arguments
      ansible.builtin.assert:
        that: not rules | selectattr('broken')
        fail_msg: "{{ (rules | selectattr('broken') | first | default({'words': ''})).words }} Nothing was changed."
        quiet: true
      run_once: true

# Hosts that cannot be reached are left out of all later plays.
- name: Install restic
  hosts: web
  gather_subset: ["!all", "!min", distribution]
  tasks:
    - name: Install restic
      ansible.builtin.include_role:
        name: lvs.ha_web.backup
        tasks_from: install
