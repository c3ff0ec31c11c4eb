# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Install and start ha-web-keep
  lvs.ha_web.ensure:
    role: "{{ __packages_role }}"
    steps: "{{ __packages_steps }}"

- name: Set the fact packages_kept
  ansible.builtin.set_fact:
    packages_kept: true
