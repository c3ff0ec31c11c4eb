# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the variables of the role php, and PHP's version
  ansible.builtin.import_role:
    name: lvs.ha_web.php
    tasks_from: version

- name: Run the opcode cache's preflight checks
  ansible.builtin.import_tasks: preflight.yml

- name: Audit the opcode cache
  ansible.builtin.include_tasks: "{{ __eaccelerator_config.provider }}/audit.yml"
