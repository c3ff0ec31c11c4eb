# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read PHP's version
  ansible.builtin.import_tasks: version.yml

- name: Check that the host can get PHP
  lvs.ha_web.assert:
    # site would stop the former one on all servers at once.
    that: __php_version | length > 0 and not (__php_former_running and __reload_later | default(false))
    fail_msg: "{{ serves_another if __php_version else lacks_it }}"
  vars:
    lacks_it: apt on {{ inventory_hostname }} has no package php-fpm. Check its sources, or set php_version.
    serves_another: >-
      {{ inventory_hostname }} runs PHP {{ __php_former_running | join(', ') }}, and would get {{ __php_version }}.
      Run lvs.ha_web.rolling_update first, which changes one server at a time, or set php_version to the one that runs.

- name: Compute PHP's configuration
  ansible.builtin.set_fact:
    __php_config: "{{ lookup('lvs.ha_web.role', 'php', version=__php_version, hardware=__php_hardware) }}"
  no_log: true

- name: List the available PHP packages
  lvs.ha_web.sh:
    cmd: apt-cache --generate pkgnames php
  register: __php_available
  when: __php_config.packages is not subset(packages_installed)

- name: Check PHP's pools, sessions and packages
  lvs.ha_web.assert:
    that: not __php_errors
    fail_msg: "{{ __php_errors }}"
  vars:
    __php_errors: "{{ __php_config.errors if __php_available is skipped
      else lookup('lvs.ha_web.role', 'php', version=__php_version, available=__php_available.stdout_lines).errors }}"

- name: Check the session folders, unless already done
  ansible.builtin.include_tasks: check_sessions.yml
  when: __php_sessions_checked is not defined
