# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Run the opcode cache's preflight checks
  ansible.builtin.import_tasks: preflight.yml

- name: Set up the opcode cache
  ansible.builtin.include_tasks: "{{ __eaccelerator_config.provider }}.yml"
