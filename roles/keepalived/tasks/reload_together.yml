# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Directors that do not accept each other's adverts all take the VIPs. So the backups are muted until the master has
# been reloaded too. Any time may pass between two tasks, and each may be the last: see files/vrrp_guard.py.

- name: Read the directors' addresses
  ansible.builtin.command:
    argv: [ip, -oneline, address]
  register: __keepalived_addresses
  changed_when: false

- name: Choose the director that stays master
  ansible.builtin.set_fact:
    __keepalived_holds: "{{ __keepalived_held }}"
    __keepalived_rank: "{{ [__keepalived_held | length,
      (ha_web_topology.virtual_routers | first).priorities[inventory_hostname]] }}"

# 2 is a director that takes part, and was left muted.
- name: Check whether the director is on standby
  ansible.builtin.command:
    argv: [awk, "{ print $1 != 0 && $1 != 2 }", "{{ ha_web_topology.standby_file }}"]
  register: __keepalived_ordered
  changed_when: false

- name: Move all VIPs to the master
  ansible.builtin.include_tasks: set_standby.yml
  vars:
    keepalived_standby: true
  when: __keepalived_held is not subset(hostvars[__keepalived_master].__keepalived_holds)

# As a unit, which a lost connection does not end halfway.
- name: Mute and reload the backups
  ansible.builtin.command:
    argv: [systemd-run, --quiet, --collect, --pipe, --, /usr/local/bin/ha-web, vrrp-guard, begin]
    stdin: "{{ guard_order | to_json }}"
  vars:
    guard_order:
      host: "{{ inventory_hostname }}"
      routers: "{{ ha_web_topology.virtual_routers | rejectattr('own_hosts') }}"
      other_vips: "{{ ha_web_topology.virtual_routers | selectattr('own_hosts') | map(attribute='vips') | flatten }}"
      standby_file: "{{ ha_web_topology.standby_file }}"
      standby: "{{ __keepalived_ordered.stdout | int }}"
  no_log: "{{ __keepalived_has_password }}"
  changed_when: true
  any_errors_fatal: true
  when: inventory_hostname != __keepalived_master

- name: Reload the master
  ansible.builtin.systemd_service:
    name: keepalived
    state: reloaded
    daemon_reload: true
  any_errors_fatal: true
  when: inventory_hostname == __keepalived_master and __keepalived_vrrp_changed

# Some changes restart a virtual router, which takes as long as a failover. A master that cannot get the VIPs is no
# reason to keep the backups muted.
- name: Wait until the master holds the VIPs
  ansible.builtin.shell:
    executable: /bin/bash
    cmd: |
      set -o pipefail
      for try in $(seq 50); do
        for vip in {{ __keepalived_self.vips | join(' ') }}; do
          ip -oneline address show to "$vip" | grep --invert-match ' lo ' >/dev/null || { sleep 0.1; continue 2; }
        done
        echo held
        break
      done
  register: __keepalived_took
  changed_when: false
  when: inventory_hostname == __keepalived_master

- name: Check that the backups hear the master
  ansible.builtin.include_tasks: check_adverts.yml
  vars:
    __keepalived_stops_if_deaf: true
  when: inventory_hostname != __keepalived_master and hostvars[__keepalived_master].__keepalived_took.stdout == 'held'

- name: Start stopped backups
  ansible.builtin.systemd_service:
    name: keepalived
    state: started
    daemon_reload: true
  when: inventory_hostname != __keepalived_master and __keepalived_vrrp_changed

- name: Restart the backups after an upgrade or on request
  ansible.builtin.include_tasks: restart.yml
  when: inventory_hostname != __keepalived_master and __keepalived_vrrp_changed and __keepalived_wants_restart

- name: Unmute the directors
  ansible.builtin.command:
    argv: [systemd-run, --quiet, --collect, --pipe, --, /usr/local/bin/ha-web, vrrp-guard, end]
    removes: "{{ __keepalived_guard_order }}"

- name: Remove stale track files
  ansible.builtin.import_tasks: remove_stale_track_files.yml

- name: Restart the master after an upgrade or on request
  ansible.builtin.include_tasks: restart.yml
  when: inventory_hostname == __keepalived_master and __keepalived_vrrp_changed and __keepalived_wants_restart
