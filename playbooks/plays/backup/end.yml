# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Empty caches
  ansible.builtin.import_playbook: ../flush_caches.yml
  vars:
    __replaced_databases: "{{ __backup_plan.databases | map(attribute='target') }}"
    __replaced_folders: "{{ __backup_plan.folders | map(attribute='target') }}"

- name: End the restore
  hosts: web
  gather_facts: false
  tasks:
    - name: Release the claim
      ansible.builtin.import_tasks: ../../tasks/release_claim.yml

    - name: Let visitors in, and show the result
      ansible.builtin.include_role:
        name: lvs.ha_web.backup
        tasks_from: end
