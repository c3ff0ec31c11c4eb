# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Switch PHP's sessions to the database
  hosts: "{{ ['ha_web_with_sessions_in_files'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tags: [php]
  tasks:
    - name: Switch all servers at one moment
      ansible.builtin.import_role:
        name: lvs.ha_web.php
        tasks_from: switch_sessions
