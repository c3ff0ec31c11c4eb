# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the database's secrets
  ansible.builtin.import_tasks: secrets.yml

- name: Prepare the restore on one server
  when: __backup_leads
  block:
    - name: Choose the backup, and check that nothing is overwritten unasked
      lvs.ha_web.backup:
        operation: plan
        settings: "{{ __backup_config.settings }}"
        request: "{{ __backup_request }}"
      register: __backup_planned

    - name: Show what will be restored
      ansible.builtin.debug:
        msg: "{{ __backup_planned.report | lvs.ha_web.readable }}"

- name: Share the plan with all servers
  ansible.builtin.set_fact:
    __backup_plan: "{{ __backup_leader['__backup_planned'].plan
      | default({'databases': [], 'folders': [], 'releases': {}, 'words': []}) }}"

- name: Back up what will be overwritten
  lvs.ha_web.backup:
    operation: save
    settings: "{{ __backup_config.settings }}"
    plan: "{{ __backup_plan }}"
  register: __backup_saved
  when: __backup_leads and __backup_request.overwrite and restore_backup_first | default(true) | bool

- name: Fetch the dumps; a large one takes long
  lvs.ha_web.backup:
    operation: dump
    settings: "{{ __backup_config.settings }}"
    item: "{{ item }}"
  loop: "{{ __backup_plan.databases if __backup_leads else [] }}"
  loop_control:
    label: "{{ item.target }}"
  register: __backup_dumps

- name: Pause backups, and put the applications into maintenance
  lvs.ha_web.backup:
    operation: begin
    settings: "{{ __backup_config.settings }}"
    applications: "{{ __backup_paused }}"
    page: "{{ __backup_page }}"
    now: "{{ now().timestamp() | int }}"
  when: __backup_pauses
