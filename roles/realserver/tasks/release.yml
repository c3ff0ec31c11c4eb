# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Run this after the directors have stopped sending to the removed services.

- name: List the VIPs, tunnels and NAT routes that are no longer declared
  ansible.builtin.find:
    paths: /etc/systemd/system/multi-user.target.wants
    patterns: [ha-web-vip@*.service, ha-web-nat@*.service, ha-web-tunnel@*.service]
    excludes: "{{ ['-'] + __realserver_config.units }}"
    file_type: link
  register: __realserver_held

- name: Remove the undeclared VIPs, tunnels and NAT routes
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: stopped
    enabled: false
  loop: "{{ __realserver_held.files | map(attribute='path') | map('basename') }}"
