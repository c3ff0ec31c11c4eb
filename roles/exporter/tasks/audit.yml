# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Prepare the exporters' configuration
  ansible.builtin.import_tasks: preflight.yml
  when: __exporter_enabled

- name: Audit the exporters
  lvs.ha_web.ensure:
    steps: "{{ __exporter_steps if __exporter_enabled else [] }}"
    audit: {}
  register: __exporter_audit
  no_log: true
