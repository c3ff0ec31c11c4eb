# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: End the applications' maintenance, and resume backups
  lvs.ha_web.backup:
    operation: end
    settings: "{{ __backup_config.settings }}"
    applications: "{{ __backup_paused }}"
    page: "{{ __backup_page }}"
    now: "{{ now().timestamp() | int }}"
  when: __backup_pauses

- name: Show what was restored
  ansible.builtin.debug:
    msg: "{{ ['RESTORED', __backup_plan.words, reports] | flatten | select | join('\n') | lvs.ha_web.readable }}"
  when: __backup_leads and not ansible_check_mode
  vars:
    reports: "{{ (__backup_folders.results | default([]) + [__backup_saved]) | map(attribute='report', default='') }}"
