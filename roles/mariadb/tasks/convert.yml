# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# What the preflight has seen may be minutes old, or lack members that were down.
- name: Read what each member has of the tables that do not replicate
  lvs.ha_web.galera_info:
    host: "{{ inventory_hostname }}"
    vip: "{{ mariadb_vip }}"
    also: [engines]
  register: __mariadb_tables
  any_errors_fatal: true

- name: Convert them to InnoDB
  when: results | selectattr('engines', 'defined') | selectattr('engines') | list | length > 0
  any_errors_fatal: true
  vars:
    results: "{{ __mariadb_hosts | map('extract', hostvars, '__mariadb_tables') }}"
    plan: "{{ lookup('lvs.ha_web.role', 'mariadb', results=results, present=ansible_play_hosts, converts=true) }}"
  block:
    - name: Check that no rows would be lost
      lvs.ha_web.assert:
        that: not plan.errors
        fail_msg: "{{ plan.errors }}"
      when: __mariadb_leads

    - name: Send the rows that another member than the writer has
      lvs.ha_web.galera_convert:
        step: copy
        tables: "{{ plan.conversions | selectattr('source', 'eq', inventory_hostname) }}"
      when: inventory_hostname != plan.first

    - name: Put tables with those rows in place
      lvs.ha_web.galera_convert:
        step: adopt
        tables: "{{ plan.conversions | rejectattr('source', 'eq', inventory_hostname) }}"
      when: inventory_hostname == plan.first

    - name: Convert the tables whose rows the writer has
      lvs.ha_web.galera_convert:
        step: convert
        tables: "{{ plan.conversions | selectattr('source', 'eq', inventory_hostname) }}"
      when: inventory_hostname == plan.first
