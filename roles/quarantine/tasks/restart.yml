# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Restart the quarantine service if its program or unit is outdated
  lvs.ha_web.ensure:
    role: "{{ __quarantine_role }}"
    # Not the settings, which may name hosts and tiers that are not yet deployed.
    steps: "{{ __quarantine_service_steps }}"
