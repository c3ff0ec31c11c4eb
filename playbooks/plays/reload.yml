# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# A reload delays requests, and PHP compiles all scripts again.
- name: Reload web servers one at a time
  hosts: "{{ [__web_queue | default('ha_web_to_reload')] | select('in', groups) }}"
  gather_facts: false
  serial: "{{ lookup('lvs.ha_web.argument', 'batch') }}"
  any_errors_fatal: true
  vars:
    __web_in_transition: true
  tasks:
    - name: Drain, reload and enable the server
      ansible.builtin.include_tasks:
        file: ../tasks/reload.yml
        apply: {tags: [php, apache, nginx, eaccelerator]}
      tags: [php, apache, nginx, eaccelerator]
