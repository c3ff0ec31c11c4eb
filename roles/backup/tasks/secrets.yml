# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the secret of the backups' database password
  ansible.builtin.include_role:
    name: lvs.ha_web.mariadb
    tasks_from: secrets
  vars:
    __mariadb_askers: "{{ ha_web_topology.groups.web }}"
  when: ha_web_topology.database.members | length > 0
