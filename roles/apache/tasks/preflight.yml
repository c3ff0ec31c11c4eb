# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Apache tests its configuration without opening a port, and would exit at the reload if one is taken.
- name: List listening TCP ports
  lvs.ha_web.sh:
    cmd: ss --no-header --listening --tcp --numeric --processes
  register: __apache_listening

- name: Compute Apache's configuration
  ansible.builtin.set_fact:
    __apache_config: "{{ lookup('lvs.ha_web.role', 'apache', listening=__apache_listening.stdout) }}"
  no_log: true

- name: Check that Apache's settings are valid and its ports are free
  lvs.ha_web.assert:
    that: not __apache_config.errors
    fail_msg: "{{ __apache_config.errors }}"
