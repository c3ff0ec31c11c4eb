# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install or remove the maintenance page
  lvs.ha_web.live_release:
    operation: maintenance
    applications: "{{ __application_config.chosen }}"
    page: "{{ __application_page }}"
    now: "{{ now().timestamp() | int }}"
  register: __application_maintained

- name: Choose a leader
  ansible.builtin.import_tasks: choose_leader.yml

- name: Keep servers that missed the switch out of the pool
  ansible.builtin.import_tasks: keep_out.yml
