# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Run this after the directors have stopped sending to the removed services.

- name: List the units of VIPs, tunnels and NAT routes
  lvs.ha_web.sh:
    cmd: ls /etc/systemd/system/multi-user.target.wants
  register: __realserver_held

- name: Remove the undeclared VIPs, tunnels and NAT routes
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: stopped
    enabled: false
  loop: "{{ __realserver_held.stdout_lines | select('match', 'ha-web-(vip|nat|tunnel)@')
    | reject('in', __realserver_config.units) }}"
