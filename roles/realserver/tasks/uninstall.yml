# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Remove the real server's network settings
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: uninstall
  vars:
    packages_leaves: "{{ __realserver_role | lvs.ha_web.footprint(__realserver_steps) }}"
