# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Runs on any host and writes nothing. The hosts that store the secret are asked even if a limit excludes them.

- name: Check the monitor's settings
  lvs.ha_web.assert:
    that: not __monitor_errors
    fail_msg: "{{ __monitor_errors }}"
  vars:
    __monitor_errors: "{{ lookup('lvs.ha_web.role', 'monitor').errors
      if inventory_hostname in __monitor_hosts else '' }}"

- name: Load the monitor's secret
  ansible.builtin.import_tasks: credentials.yml
