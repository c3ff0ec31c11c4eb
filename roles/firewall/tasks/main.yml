# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Set up or remove the firewall
  ansible.builtin.include_tasks: "{{ __firewall_wanted | ternary('open', 'remove') }}.yml"
