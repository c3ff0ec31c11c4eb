# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Compute PHP's configuration
  ansible.builtin.set_fact:
    __php_config: "{{ lookup('lvs.ha_web.role', 'php', version=__php_version) }}"
  no_log: true

- name: List the available PHP packages
  ansible.builtin.command:
    argv: [apt-cache, --generate, pkgnames, php]
  register: __php_available
  changed_when: false
  check_mode: false
  when: __php_config.packages is not subset(packages_installed)

- name: Check PHP's pools, sessions and packages
  ansible.builtin.assert:
    that: not __php_errors
    fail_msg: "{{ __php_errors }}"
    quiet: true
  vars:
    __php_errors: "{{ __php_config.errors if __php_available is skipped
      else lookup('lvs.ha_web.role', 'php', version=__php_version, available=__php_available.stdout_lines).errors }}"

- name: Check the session folders, unless already done
  ansible.builtin.include_tasks: check_sessions.yml
  when: __php_sessions_checked is not defined
