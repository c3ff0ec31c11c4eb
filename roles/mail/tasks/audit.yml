# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Look whether the host is one of a copy
  ansible.builtin.import_tasks: inspect.yml

- name: Audit the mail queue
  lvs.ha_web.ensure:
    steps: "{{ __mail_steps }}"
    audit: {}
  register: __mail_audit
  no_log: true
