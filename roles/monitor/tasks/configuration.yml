# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Compute the monitor's configuration
  ansible.builtin.set_fact:
    __monitor_config: "{{ lookup('lvs.ha_web.role', 'monitor', credentials=__monitor_credentials) }}"
  no_log: true

- name: Check the monitor's settings
  ansible.builtin.assert:
    that: not __monitor_config.errors
    fail_msg: "{{ __monitor_config.errors }}"
    quiet: true
