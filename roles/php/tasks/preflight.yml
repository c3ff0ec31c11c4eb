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

- name: Look who can write to the folders above the sessions
  ansible.builtin.command:
    argv: "{{ ['namei', '--long'] + __php_identities | map(attribute='session_path') }}"
  register: __php_session_way
  changed_when: false
  # They may not exist yet.
  failed_when: __php_session_way.rc not in [0, 1]
  check_mode: false
  when: __php_own_session_path

- name: Stop where PHP could replace one by a link
  ansible.builtin.assert:
    that: __php_replaceable | length == 0
    fail_msg: >-
      php_sessions: PHP can change the way to path {{ php_sessions.path }}, in which root creates folders
      ({{ __php_replaceable | map('split') | map('join', ' ') | join('; ') }}). Nothing was changed. Choose a path
      below folders that only root can write to, or remove path.
    quiet: true
  when: __php_own_session_path
