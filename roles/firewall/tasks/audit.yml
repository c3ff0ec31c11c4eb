# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that the firewall rules are valid
  lvs.ha_web.assert:
    that: not __firewall_config.errors
    fail_msg: "{{ __firewall_config.errors }}"

- name: Audit the firewall
  lvs.ha_web.ensure:
    steps: "{{ __firewall_steps.values() | flatten }}"
    audit: {}
    present: "{{ __firewall_wanted }}"
  register: __firewall_audit
  no_log: true
  vars:
    # Ports that an earlier run has left open count as drift.
    __firewall_ruleset: "{{ __firewall_config.declared }}"
