# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the member's state and its tables
  lvs.ha_web.galera_info:
    host: "{{ inventory_hostname }}"
    also: [secrets, tables]
  register: __mariadb_state
  no_log: true

- name: Use the secrets that the member has
  ansible.builtin.set_fact:
    __mariadb_secrets: "{{ __mariadb_state.secrets or {'secret': '', 'key': '', 'certificate': ''} }}"
  no_log: true

- name: Compare databases and users
  lvs.ha_web.galera_accounts:
    databases: "{{ __mariadb_config.databases }}"
    users: "{{ __mariadb_config.users }}"
  check_mode: true
  changed_when: false
  register: __mariadb_accounts
  when: __mariadb_state.serving

- name: Audit MariaDB
  lvs.ha_web.ensure:
    steps: "{{ __mariadb_steps.values() | flatten }}"
    audit:
      problems: "{{ lookup('lvs.ha_web.role', 'mariadb', audited=__mariadb_state,
        changes=__mariadb_accounts.changes | default([])).problems }}"
      versions: [{name: mariadb, command: mariadbd --version}]
  register: __mariadb_audit
  no_log: true
