# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: List the backups
  hosts: web
  gather_facts: false
  tasks:
    - name: Back up or prove if asked to, and list the backups
      ansible.builtin.include_role:
        name: lvs.ha_web.backup
        tasks_from: list
