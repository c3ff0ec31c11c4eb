# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Run MariaDB's preflight checks, unless already done
  ansible.builtin.include_tasks: preflight.yml
  when: not __mariadb_in_site | default(false)

- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Install MariaDB, and admit new members and clients
  lvs.ha_web.ensure:
    role: "{{ __mariadb_role | lvs.ha_web.footprint(__mariadb_steps) }}"
    steps: "{{ __mariadb_steps.install + __mariadb_steps.access }}"
  vars:
    __mariadb_still_allowed: "{{ __mariadb_state.allowed }}"
    __mariadb_former_vip: "{{ __mariadb_state.vip }}"

- name: Let AppArmor admit MariaDB to its certificate
  ansible.builtin.import_role:
    name: lvs.ha_web.packages
    tasks_from: apparmor
  vars:
    __packages_confined: {name: mariadb, rules: ["{{ __mariadb_paths.folder }}/member.{crt,key} r,"]}

- name: Keep the packet filter in the kernel
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: keep
  when: packages_kept is not defined

- name: Start the members that do not serve
  ansible.builtin.include_tasks: start.yml
  when: __mariadb_hosts is not subset(__mariadb_plan.serving)

- name: Create databases and users
  lvs.ha_web.galera_accounts:
    databases: "{{ __mariadb_config.databases }}"
    users: "{{ __mariadb_config.users }}"
    revoke: false
  delegate_to: "{{ __mariadb_plan.first or inventory_hostname }}"
  when: __mariadb_leads and (__mariadb_plan.serving | length > 0 or not ansible_check_mode)
  any_errors_fatal: true

- name: Wait until the member has all data
  ansible.builtin.include_tasks: wait.yml
  when: not __mariadb_state.serving and not ansible_check_mode

- name: Convert the tables that do not replicate
  ansible.builtin.include_tasks: convert.yml
  when: __mariadb_plan.conversions | length > 0 or not (__mariadb_plan.serving or __mariadb_plan.founder)

# site.yml does it later: until the directors have changed, former clients may be at work.
- name: Apply settings, and shut out former members and clients
  ansible.builtin.include_tasks: close.yml
  when: not __mariadb_in_site | default(false)
