# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Makes the group ha_web_backups_first of the play's hosts: those that hold a VIP come last.
---
- name: Find the holders of VIPs
  ansible.builtin.import_tasks: vips_held.yml

- name: Order the hosts, VIP holders last
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: [ha_web_backups_first]
  loop: "{{ reversed_hosts | reject('in', holders) | list + holders }}"
  changed_when: false
  vars:
    reversed_hosts: "{{ ansible_play_hosts[::-1] }}"
    holders: "{{ reversed_hosts | map('extract', hostvars) | selectattr('ha_web_vips_held')
      | map(attribute='inventory_hostname') }}"
