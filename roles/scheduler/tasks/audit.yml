# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the database's secrets
  ansible.builtin.import_tasks: secrets.yml

- name: Audit the scheduler
  lvs.ha_web.ensure:
    steps: "{{ __scheduler_steps }}"
    audit: {}
  register: __scheduler_audit
  no_log: true
