# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# A fact, because hosts can drop out of the run in the middle of a task.
---
- name: Choose the server that runs one-time steps
  ansible.builtin.set_fact:
    __application_first: "{{ __application_hosts[0] }}"
