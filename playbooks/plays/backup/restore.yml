# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Begin the restore
  hosts: web
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Claim the cluster
      ansible.builtin.import_tasks: ../../tasks/claim.yml

    - name: Plan the restore, and keep visitors away
      ansible.builtin.include_role:
        name: lvs.ha_web.backup
        tasks_from: begin

    - name: Renew the claim on the cluster
      ansible.builtin.import_tasks: ../../tasks/claim.yml

- name: Mark a copy
  ansible.builtin.import_playbook: ../copy/restore.yml

- name: Restore databases
  hosts: "{{ ['ha_web_database'] | select('in', groups) if restore_folder is not defined else [] }}"
  gather_facts: false
  any_errors_fatal: true
  vars:
    fetched: "{{ ha_web_topology.groups.web | map('extract', hostvars) | selectattr('__backup_dumps', 'defined')
      | map(attribute='__backup_dumps.results', default=[]) | flatten | selectattr('file', 'defined') }}"
  tasks:
    - name: Load each dump on the writer
      ansible.builtin.include_role:
        name: lvs.ha_web.mariadb
        tasks_from: import
      loop: "{{ fetched }}"
      loop_control:
        loop_var: __restored
        label: "{{ __restored.item.target }}"
      vars:
        packages_installed: {}
        __mariadb_into: "{{ __restored.item.target }}"
        __mariadb_dump: "{{ __restored.file }}"
        __mariadb_first: "{{ __restored.item.overwrite | ternary('drop', 'create') }}"

    - name: Create the views that select from a database that was restored later
      ansible.builtin.include_role:
        name: lvs.ha_web.mariadb
        tasks_from: import
      loop: "{{ fetched | selectattr('item.target', 'in', ansible_play_hosts | map('extract', hostvars)
        | map(attribute='__mariadb_lack_views', default=[]) | flatten) }}"
      loop_control:
        loop_var: __restored
        label: "{{ __restored.item.target }}"
      vars:
        packages_installed: {}
        __mariadb_into: "{{ __restored.item.target }}"
        __mariadb_dump: "{{ __restored.file }}"
        __mariadb_first: views

- name: Restore files
  hosts: web
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Renew the claim on the cluster
      ansible.builtin.import_tasks: ../../tasks/claim.yml

    - name: Restore folders and applications
      ansible.builtin.include_role:
        name: lvs.ha_web.backup
        tasks_from: files
