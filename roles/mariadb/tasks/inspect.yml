# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the member's state
  lvs.ha_web.galera_info:
    host: "{{ inventory_hostname }}"
    vip: "{{ mariadb_vip }}"
    also: "{{ ['secrets'] + __mariadb_also | default([]) }}"
  register: __mariadb_state
  no_log: true

- name: Read the state of members outside the limit
  lvs.ha_web.galera_info:
    host: "{{ item }}"
    vip: "{{ mariadb_vip }}"
    also: "{{ ['secrets'] + __mariadb_also | default([]) | intersect(['engines']) }}"
  delegate_to: "{{ item }}"
  loop: "{{ __mariadb_reachable | reject('in', __mariadb_hosts) if __mariadb_leads else [] }}"
  register: __mariadb_others
  ignore_unreachable: true
  # Without it one host that cannot be reached ends the play for all.
  ignore_errors: true
  no_log: true

- name: Plan the work on the database
  ansible.builtin.set_fact:
    __mariadb_plan: "{{ lookup('lvs.ha_web.role', 'mariadb', results=__mariadb_results, present=ansible_play_hosts,
      leaving=__mariadb_leaving | default([]), clients=[] if mariadb_new_cluster | bool else __mariadb_clients
      | default([])) }}"
  when: __mariadb_leads
  no_log: true

- name: Share the plan and the secrets with all members
  ansible.builtin.set_fact:
    __mariadb_plan: "{{ plan }}"
    __mariadb_secrets: "{{ plan.secrets }}"
  vars:
    plan: "{{ hostvars[__mariadb_hosts | first]['__mariadb_plan'] }}"
  no_log: true
