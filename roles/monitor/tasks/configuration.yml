# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read nginx's version
  ansible.builtin.import_role:
    name: lvs.ha_web.packages
    tasks_from: version
  vars:
    __packages_name: nginx

- name: Compute the monitor's configuration
  ansible.builtin.set_fact:
    __monitor_config: "{{ lookup('lvs.ha_web.role', 'monitor', credentials=__monitor_credentials) }}"
  no_log: true

- name: Check the monitor's settings
  lvs.ha_web.assert:
    that: not __monitor_config.errors
    fail_msg: "{{ __monitor_config.errors }}"
