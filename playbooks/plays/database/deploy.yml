# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Before others join or shut them out: who leaves in order takes its vote along. A database that goes as a whole serves
# until close.yml.
- name: Take former hosts out of the database
  hosts: "{{ ['ha_web_former_database', 'ha_web_former_arbitrator'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tags: [mariadb]
  tasks:
    - name: Stop a former member's socket units
      ansible.builtin.include_role:
        name: lvs.ha_web.mariadb
        tasks_from: stop_sockets
        apply: {tags: [mariadb]}
      when: ha_web_topology.database.members | length > 0 and 'ha_web_former_database' in group_names

    - name: Stop a former member or arbitrator
      ansible.builtin.systemd_service:
        name: "{{ ('ha_web_former_database' in group_names) | ternary('mariadb', 'ha-web-garbd') }}"
        state: stopped
        enabled: false
      throttle: 1
      when: ha_web_topology.database.members | length > 0

- name: Database
  hosts: "{{ ['ha_web_database'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tags: [mariadb]
  tasks:
    - name: Deploy the members
      ansible.builtin.import_role:
        name: lvs.ha_web.mariadb
      vars:
        __mariadb_in_site: true

    - name: Add a new VIP
      ansible.builtin.import_role:
        name: lvs.ha_web.mariadb
        tasks_from: add_vip

- name: Arbitrator of the database
  hosts: "{{ ['ha_web_arbitrator'] | select('in', groups) }}"
  gather_facts: false
  roles:
    - role: lvs.ha_web.garbd
      tags: [mariadb]
