# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the state of all servers
  ansible.builtin.import_tasks: inspect.yml

- name: Audit backups
  lvs.ha_web.ensure:
    steps: "{{ __backup_steps.values() | flatten }}"
    audit: {problems: "{{ __backup_known.problems }}"}
  register: __backup_audit
  no_log: true
