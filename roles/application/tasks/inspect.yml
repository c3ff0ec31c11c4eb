# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the secret of the applications' database passwords
  ansible.builtin.include_role:
    name: lvs.ha_web.mariadb
    tasks_from: secrets
  vars:
    __mariadb_askers: "{{ ha_web_topology.groups.web }}"
  when: __application_config.databases | length > 0

- name: Read the installed releases
  lvs.ha_web.release: &look
    step: look
    applications: "{{ __application_config.chosen }}"
    declared: "{{ __application_config.declared }}"
  register: __application_seen

- name: Choose a leader
  ansible.builtin.import_tasks: choose_leader.yml

- name: Read the releases of servers outside the limit
  lvs.ha_web.release: *look
  delegate_to: "{{ item }}"
  loop: "{{ ha_web_topology.groups.web | reject('in', ansible_play_hosts_all) if __application_leads else [] }}"
  register: __application_others
  ignore_unreachable: true
  # Without it one host that cannot be reached ends the play for all.
  ignore_errors: true
