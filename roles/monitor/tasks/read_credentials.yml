# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the secret and the users from the monitor's hosts
  lvs.ha_web.sh:
    cmd: cat {{ __monitor_folder }}/secret {{ __monitor_users_file }}
  delegate_to: "{{ item }}"
  loop: "{{ __monitor_hosts | reject('in', ha_web_unreachable | default([])) }}"
  register: __monitor_kept
  # Before the first run no host has them.
  failed_when: false
  ignore_unreachable: true
  # Without it one host that cannot be reached ends the play for all.
  ignore_errors: true
  no_log: true

- name: Reuse or generate the monitor's credentials
  ansible.builtin.set_fact:
    __monitor_credentials: "{{ __monitor_stored_or_new }}"
  no_log: true
