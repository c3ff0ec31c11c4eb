# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Run preflight checks
  ansible.builtin.import_tasks: preflight.yml

- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Configure loopback VIPs, ARP, NAT routes and tunnels
  lvs.ha_web.ensure:
    role: "{{ __realserver_role }}"
    steps: "{{ __realserver_steps }}"

- name: Install ha-web-keep, which restores flushed kernel settings
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: keep
  when: packages_kept is not defined
