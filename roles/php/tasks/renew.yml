# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the secrets of sessions in the database
  ansible.builtin.import_tasks: database_sessions.yml

- name: Give the pools the new password and keys of their sessions
  lvs.ha_web.ensure:
    steps: "{{ __php_steps.run | selectattr('template.src', 'defined')
      | selectattr('template.src', 'eq', 'database-sessions.json.j2') }}"
