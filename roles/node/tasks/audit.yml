# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Audit the command ha-web
  lvs.ha_web.ensure:
    steps: "{{ __node_steps.values() | flatten if __node_in_cluster | default(false) else __node_steps.package }}"
    audit: {}
  register: __node_audit
  no_log: true
