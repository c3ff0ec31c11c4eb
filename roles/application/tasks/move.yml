# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What is written to the old folders after this is copied by settle.yml and close.yml.
---
- name: Prepare the folder moves
  ansible.builtin.import_tasks: begin_move.yml

- name: Copy the files to their new folders
  lvs.ha_web.release:
    step: copy
    applications: "{{ __application_config.chosen }}"
    plan: "{{ item }}"
  loop: "{{ __application_plans | selectattr('moves') }}"
  loop_control:
    label: "{{ item.moves | map(attribute='target') | join(', ') }}"
  # The next server finds shared files copied already.
  throttle: 1
  any_errors_fatal: true
