# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install or remove the exporters
  ansible.builtin.include_tasks: "{{ __exporter_enabled | ternary('install', 'uninstall') }}.yml"
