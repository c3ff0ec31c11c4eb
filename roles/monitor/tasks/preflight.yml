# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that the monitor is enabled
  lvs.ha_web.assert:
    that: ha_web_topology.monitor.enabled
    fail_msg: ha_web_monitor is false. Remove it, or leave the role monitor out; its entry point uninstall removes it.

- name: Check that the host is a director or a monitor host
  lvs.ha_web.assert:
    that: inventory_hostname in __monitor_hosts
    fail_msg: "{{ inventory_hostname }} is not a director. Add it to the group monitor, or leave the role out."

- name: Load the monitor's secret
  ansible.builtin.include_tasks: secret.yml
  when: __monitor_credentials is not defined

- name: Prepare the monitor's configuration
  ansible.builtin.import_tasks: configuration.yml
