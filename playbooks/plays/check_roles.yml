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
      run_once: true
