# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Count the votes of the database
  lvs.ha_web.galera_info:
    host: "{{ inventory_hostname }}"
  # An arbitrator does not count them.
  delegate_to: "{{ inventory_hostname if inventory_hostname in mariadb_members else mariadb_members | first }}"
  register: __mariadb_counted

- name: Check that the database can do without the member
  lvs.ha_web.assert:
    # A member without a vote is no loss.
    that: __mariadb_counted.votes == declared
      or (__mariadb_counted.votes == 0 and inventory_hostname in mariadb_members)
    fail_msg: >-
      The database has {{ __mariadb_counted.votes }} of {{ declared }} votes, so
      {{ inventory_hostname }} was left running. Bring the others back or replace them, and run this again.
  vars:
    declared: "{{ mariadb_members | length + mariadb_arbitrators | length }}"
  any_errors_fatal: true
