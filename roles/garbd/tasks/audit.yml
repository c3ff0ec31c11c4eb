# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the members' key
  ansible.builtin.import_tasks: secrets.yml

- name: Audit the arbitrator
  lvs.ha_web.ensure:
    steps: "{{ __garbd_steps }}"
    audit: {}
  register: __garbd_audit
  no_log: true
