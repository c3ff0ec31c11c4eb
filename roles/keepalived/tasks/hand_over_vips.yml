# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check the other directors
  ansible.builtin.import_tasks: check_peers.yml

- name: Stop keepalived to hand the VIPs over
  ansible.builtin.systemd_service:
    name: keepalived
    state: stopped
  register: __keepalived_resigned
  when: __keepalived_readiness.runs

# Tracking may have lowered a priority, so that another director gets them: the wait is limited.
- name: Wait until other directors hold the VIPs
  ansible.builtin.command:
    argv: [ip, -oneline, address]
  delegate_to: "{{ item.hosts | select('in', __keepalived_peers) | first }}"
  loop: "{{ __keepalived_self.director_routers }}"
  register: __keepalived_addresses
  until: item.vips is subset(__keepalived_held)
  retries: 10
  delay: 1
  changed_when: false
  failed_when: false
  when: __keepalived_resigned is changed and not ansible_check_mode
