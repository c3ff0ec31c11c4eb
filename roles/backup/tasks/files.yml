# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Restore the files of each folder; many take long
  lvs.ha_web.backup:
    operation: folder
    settings: "{{ __backup_config.settings }}"
    item: "{{ item }}"
  loop: "{{ __backup_plan.folders if __backup_leads else [] }}"
  loop_control:
    label: "{{ item.target }}"
  register: __backup_folders

- name: Restore releases, secrets and certificates
  lvs.ha_web.backup:
    operation: applications
    settings: "{{ __backup_config.settings }}"
    plan: "{{ __backup_plan }}"
    applications: "{{ __backup_paused }}"
  when: restore_site | default(false) | bool

- name: Say that the data is back
  ansible.builtin.debug:
    msg: The data is back. If the rest of this run fails, lvs.ha_web.site finishes it.
  when: __backup_leads and restore_site | default(false) | bool
