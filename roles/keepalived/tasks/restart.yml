# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check the other directors
  ansible.builtin.import_tasks: check_peers.yml

- name: Read the host's addresses
  lvs.ha_web.sh:
    cmd: ip -oneline address
  register: __keepalived_addresses

# A keepalived that has not read its configuration may know of no standby.
- name: Decide whether to move the VIPs first
  ansible.builtin.set_fact:
    __keepalived_moves_vips: "{{ __keepalived_peers | length > 0 and 'unread' not in __keepalived_runs.stdout_lines
      and __keepalived_held | length > 0 }}"

# Connections that are too young for the others to know of them would end with its table.
- name: Put the director on standby
  ansible.builtin.include_tasks: set_standby.yml
  vars:
    keepalived_standby: true
  when: __keepalived_moves_vips

- name: Restart keepalived
  ansible.builtin.systemd_service:
    name: keepalived
    state: restarted
    daemon_reload: true
  register: __keepalived_restarted

- name: Verify keepalived
  ansible.builtin.import_tasks: verify.yml

- name: End the director's standby
  ansible.builtin.include_tasks: set_standby.yml
  vars:
    keepalived_standby: false
  when: __keepalived_moves_vips
