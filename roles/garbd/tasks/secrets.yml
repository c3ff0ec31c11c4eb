# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the database's secrets
  ansible.builtin.include_role:
    name: lvs.ha_web.mariadb
    tasks_from: secrets
  vars:
    mariadb_members: "{{ garbd_members }}"
