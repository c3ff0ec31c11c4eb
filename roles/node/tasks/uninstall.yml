# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Remove the command ha-web
  lvs.ha_web.found:
    state: restored
    roles: ["{{ __node_role }}"]

- name: Note that the command ha-web is gone
  ansible.builtin.set_fact:
    __node_installed: false
