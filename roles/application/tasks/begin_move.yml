# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that the new folders are empty, and record the moves
  lvs.ha_web.release:
    step: begin
    applications: "{{ __application_config.chosen }}"
    plan: "{{ item }}"
  loop: "{{ __application_plans | selectattr('moves') }}"
  loop_control:
    label: "{{ item.name }}"
  any_errors_fatal: true
