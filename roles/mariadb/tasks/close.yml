# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Compare the settings with those that MariaDB has read
  lvs.ha_web.ensure:
    steps: "{{ __mariadb_steps.settings }}"
    reload: false
  check_mode: true
  changed_when: ansible_check_mode and __mariadb_compared.changes | length > 0
  register: __mariadb_compared

- name: Restart the members whose settings have changed
  when: outdated | length > 0 and not ansible_check_mode
  vars:
    compared: "{{ __mariadb_hosts | zip(__mariadb_hosts | map('extract', hostvars, '__mariadb_compared')) }}"
    outdated: "{{ (compared | selectattr('1.changes') + compared | selectattr('1.unread')) | map('first') }}"
  block:
    - name: Convert tables that were made during this run
      ansible.builtin.include_tasks: convert.yml

    - name: Restart members one at a time, the writer last
      ansible.builtin.include_tasks: restart.yml
      loop: "{{ __mariadb_plan.order | select('in', outdated) }}"
      loop_control:
        loop_var: __mariadb_turn

- name: Shut out former members and clients, and run MariaDB at every boot
  lvs.ha_web.ensure:
    role: "{{ __mariadb_role }}"
    steps: "{{ __mariadb_steps.access + __mariadb_steps.run }}"
  when: __mariadb_state.serving or not ansible_check_mode

- name: Drop users and privileges that are no longer declared
  lvs.ha_web.galera_accounts:
    databases: "{{ __mariadb_config.databases }}"
    users: "{{ __mariadb_config.users }}"
  delegate_to: "{{ __mariadb_plan.first or inventory_hostname }}"
  when: __mariadb_leads and (__mariadb_state.serving or not ansible_check_mode)
