# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the database's secrets
  ansible.builtin.include_tasks: secrets.yml
  when: backup_now | default(false) | bool

- name: Work on one server
  when: __backup_leads
  any_errors_fatal: true
  block:
    - name: Back up now; the first backup takes long
      lvs.ha_web.backup:
        operation: backup
        settings: "{{ __backup_config.settings }}"
      register: __backup_made
      when: backup_now | default(false) | bool

    - name: Restore the last backup on trial; a large one takes long
      lvs.ha_web.backup:
        operation: prove
        settings: "{{ __backup_config.settings }}"
      register: __backup_proved
      when: prove_now | default(false) | bool

    - name: Remove old backups
      ansible.builtin.include_tasks: prune.yml
      when: prune_now | default(false) | bool

    - name: Read the repository
      lvs.ha_web.backup:
        operation: list
        settings: "{{ __backup_config.settings }}"
      register: __backup_listed

    - name: Show the backups
      ansible.builtin.debug:
        msg: "{{ [reports, __backup_keep_outside] | flatten | join('\n\n') | lvs.ha_web.readable }}"
      vars:
        reports: "{{ [__backup_listed, __backup_made, __backup_proved, __backup_pruned | default({}),
          __backup_expired | default({})] | selectattr('report', 'defined') | map(attribute='report') }}"
