# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Find the members of the database that can be reached
  hosts: "{{ ['ha_web_database'] | select('in', groups) if restore_database is defined else [] }}"
  gather_subset: ["!all", "!min"]

- name: Restore a database or a folder
  ansible.builtin.import_playbook: restore.yml
- name: End the restore
  ansible.builtin.import_playbook: end.yml
