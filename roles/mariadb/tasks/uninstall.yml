# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the member's state
  lvs.ha_web.galera_info:
    host: "{{ inventory_hostname }}"
  register: __mariadb_leaver

- name: Stop MariaDB's socket units
  ansible.builtin.import_tasks: stop_sockets.yml
  when: __mariadb_leaver.managed

# One at a time, so that those that stay keep their quorum, and the last one knows that it has the newest data.
# That one will found the cluster again, and no member can join a newer one that serves alone.
- name: Stop the members with a newer Debian
  ansible.builtin.systemd_service: &stop
    name: mariadb
    state: stopped
    enabled: false
  throttle: 1
  vars:
    releases: "{{ ansible_play_hosts | map('extract', hostvars) | selectattr('__mariadb_leaver.managed', 'defined')
      | map(attribute='__mariadb_leaver') | selectattr('managed') | map(attribute='debian') }}"
  when: __mariadb_leaver.managed and __mariadb_leaver.debian > releases | min

- name: Stop the other members
  ansible.builtin.systemd_service: *stop
  throttle: 1
  when: __mariadb_leaver.managed

- name: Tell Debian's package to keep the data
  ansible.builtin.debconf:
    name: mariadb-server
    question: mariadb-server/postrm_remove_databases
    vtype: boolean
    value: "false"
  when: __mariadb_leaver.managed

- name: Remove MariaDB's AppArmor rules
  ansible.builtin.import_role:
    name: lvs.ha_web.packages
    tasks_from: apparmor
  vars:
    __packages_confined: {name: mariadb, rules: []}

- name: Uninstall MariaDB
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: uninstall
  vars:
    packages_leaves: "{{ __mariadb_role }}"
