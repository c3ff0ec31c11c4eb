# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Record that users change
  lvs.ha_web.application_user:
    step: begin
    applications: "{{ __application_config.chosen }}"
  any_errors_fatal: true

- name: Open the shares' files to the new users, which may take long
  ansible.builtin.import_tasks: hand_over.yml
  vars:
    __application_step: lend
