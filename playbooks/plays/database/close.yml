# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Finish the changes of the database
  hosts: "{{ ['ha_web_database'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tags: [mariadb]
  tasks:
    - name: Apply settings, and shut out former members and clients
      ansible.builtin.import_role:
        name: lvs.ha_web.mariadb
        tasks_from: close

- name: Clean up the former hosts of the database
  hosts: "{{ ['ha_web_former_database', 'ha_web_former_arbitrator'] | select('in', groups) }}"
  gather_facts: false
  tags: [mariadb]
  tasks:
    - name: Uninstall a former member or arbitrator, and keep the data
      ansible.builtin.include_role:
        name: lvs.ha_web.{{ ('ha_web_former_database' in group_names) | ternary('mariadb', 'garbd') }}
        tasks_from: uninstall
        apply: {tags: [mariadb]}
