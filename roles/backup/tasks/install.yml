# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that the server has the settings of backups
  lvs.ha_web.assert:
    that: not __backup_config.errors
    fail_msg: "{{ __backup_config.errors }}"

- name: Prepare package installation
  ansible.builtin.include_role:
    name: lvs.ha_web.packages

- name: Install restic
  lvs.ha_web.ensure:
    role: "{{ __backup_role }}"
    steps: "{{ __backup_steps.install }}"
