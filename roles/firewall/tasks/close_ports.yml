# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Run preflight checks
  ansible.builtin.import_tasks: preflight.yml

- name: Load the ruleset without the undeclared ports
  lvs.ha_web.ensure:
    role: "{{ __firewall_role }}"
    steps: "{{ __firewall_steps.load }}"
  vars:
    __firewall_ruleset: "{{ __firewall_config.declared }}"
