# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Every playbook begins with it, and gives its name in __playbook. meta/arguments.yml declares what each takes.
---
- name: Check the arguments
  hosts: "{{ groups | lvs.ha_web.all_hosts(ansible_inventory_sources) }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the arguments
      lvs.ha_web.arguments:
        playbook: "{{ __playbook }}"
      register: __arguments
      run_once: true
      tags: [always]
