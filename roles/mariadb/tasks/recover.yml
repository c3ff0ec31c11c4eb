# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the state of all members
  ansible.builtin.import_tasks: inspect.yml

- name: Check that the members can be compared
  lvs.ha_web.assert:
    that: not errors
    fail_msg: "{{ errors }}"
  vars:
    errors: "{{ lookup('lvs.ha_web.role', 'mariadb', results=__mariadb_results, present=ansible_play_hosts,
      without=__mariadb_without).errors }}"
  when: __mariadb_leads and __mariadb_plan.serving | length == 0
  any_errors_fatal: true

- name: Say that there is nothing to recover
  ansible.builtin.debug:
    msg: "The database serves on {{ __mariadb_plan.serving | join(', ') }}. Other members join it by themselves."
  when: __mariadb_leads and __mariadb_plan.serving | length > 0

- name: Found the cluster again
  ansible.builtin.include_tasks: refound.yml
  when: __mariadb_plan.serving | length == 0
