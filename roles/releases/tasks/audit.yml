# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the key
  ansible.builtin.import_tasks: key.yml

- name: Audit the release service
  lvs.ha_web.ensure:
    steps: "{{ __releases_steps }}"
    audit: {}
  register: __releases_audit
  no_log: true
