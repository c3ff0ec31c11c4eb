# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Audit the floating address
  lvs.ha_web.ensure:
    steps: "{{ __floating_address_steps }}"
    audit: {}
  register: __floating_address_audit
  no_log: true
