# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Count the votes of the database
  lvs.ha_web.galera_info:
    host: "{{ inventory_hostname }}"
  register: __mariadb_counted

- name: Check that the database can do without the member
  ansible.builtin.assert:
    that: __mariadb_counted.votes in [0, __mariadb_config.voters | length]
    fail_msg: >-
      The database has {{ __mariadb_counted.votes }} of {{ __mariadb_config.voters | length }} votes, so
      {{ inventory_hostname }} was left running. Bring the others back or replace them, and run this again.
    quiet: true
  any_errors_fatal: true
