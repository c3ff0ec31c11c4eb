# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# After the other roles: real servers have ha-web-keep, as do hosts with kernel parameters or a step with `status`.
- name: Audit ha-web-keep
  lvs.ha_web.ensure:
    steps: "{{ __packages_steps if needed else [] }}"
    audit: {}
  register: __packages_audit
  no_log: true
  vars:
    needed: "{{ audit_roles is not defined or 'realserver' in audit_roles or kernel_state | select | length > 0 }}"
    results: "{{ audit_roles.values() | list }}"
    kernel_state: "{{ results | map(attribute='kept', default=[]) + results | map(attribute='sysctls', default={}) }}"
