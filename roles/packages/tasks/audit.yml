# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# After the other roles: a host needs ha-web-keep if one of them has kernel parameters or a step with `status`.
- name: Audit ha-web-keep
  lvs.ha_web.ensure:
    steps: "{{ __packages_steps if audit_roles is not defined or kernel_state | select | length > 0 else [] }}"
    audit: {}
  register: __packages_audit
  no_log: true
  vars:
    results: "{{ audit_roles.values() | list }}"
    kernel_state: "{{ results | map(attribute='kept', default=[]) + results | map(attribute='sysctls', default={}) }}"
