# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Ask apt which packages there are
  ansible.builtin.command:
    argv: [apt-cache, --generate, pkgnames, php]
  register: __php_known
  changed_when: false
  check_mode: false
  when: __php_packages is not subset(packages_installed)

- name: Stop where pools, sessions or packages are wrong
  ansible.builtin.assert:
    that: __php_errors | length == 0
    fail_msg: "{{ __php_errors }}"
    quiet: true

- name: Check the session folders, unless site has
  ansible.builtin.include_tasks: check_sessions.yml
  when: __php_sessions_checked is not defined
