# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check MariaDB's settings
  lvs.ha_web.assert:
    that: not errors
    fail_msg: "{{ errors }}"
  vars:
    errors: "{{ lookup('lvs.ha_web.role', 'mariadb').errors if inventory_hostname in mariadb_members
      else inventory_hostname ~ ' is no member. Add it to mariadb_members, or to the group database.' }}"
  any_errors_fatal: true

- name: Read the state of all members
  ansible.builtin.import_tasks: inspect.yml
  vars:
    __mariadb_also: [engines]

- name: Check that no data is at risk
  lvs.ha_web.assert:
    that: not __mariadb_plan.errors
    fail_msg: "{{ __mariadb_plan.errors }}"
  when: __mariadb_leads
  any_errors_fatal: true

- name: Compute MariaDB's configuration
  ansible.builtin.set_fact:
    __mariadb_config: "{{ lookup('lvs.ha_web.role', 'mariadb', memory_mib=__mariadb_state.memory_mib) }}"
  no_log: true
