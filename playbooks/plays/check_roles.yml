# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What roles would refuse later, as far as it can be told without asking a host.
---
- name: Validate the variables of roles
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  tags: [always]
  tasks:
    # For all hosts and clusters, each with its own variables.
    - name: Validate each host's role variables
      lvs.ha_web.declared:
      register: ha_web_declared
      # The next task fails, and prints the errors once.
      failed_when: false
      run_once: true

    - name: Check the role variables for errors
      lvs.ha_web.assert:
        that: ha_web_declared.msg is not defined
        fail_msg: "{{ ha_web_declared.msg | default('') }}"
      run_once: true
