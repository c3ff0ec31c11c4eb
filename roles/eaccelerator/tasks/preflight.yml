# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the version of a custom PHP
  ansible.builtin.command:
    argv: ["{{ eaccelerator_native.php_config }}", --version]
  register: __eaccelerator_custom_php
  changed_when: false
  check_mode: false
  failed_when: false
  when: eaccelerator_native.php_config is defined

- name: Check that the host has a PHP
  lvs.ha_web.assert:
    that: __eaccelerator_custom_php is not skipped or php_version is defined
    fail_msg: >-
      {{ inventory_hostname }} has no known PHP: run the role php first, by roles: or import_role, or describe your
      own PHP 5 in eaccelerator_native.

# That role may have run in another play.
- name: Load the variables of the role php
  ansible.builtin.include_vars: "{{ role_path }}/../php/vars/main.yml"
  when: __eaccelerator_custom_php is skipped

- name: Read PHP's version if the tags have skipped the role php
  ansible.builtin.include_tasks: "{{ role_path }}/../php/tasks/version.yml"
  when: __eaccelerator_custom_php is skipped and __php_of_host is not defined

- name: Compute the opcode cache's configuration
  ansible.builtin.set_fact:
    __eaccelerator_config: "{{ lookup('lvs.ha_web.role', 'eaccelerator', version=__eaccelerator_version) }}"

- name: Check the opcode cache's settings
  lvs.ha_web.assert:
    that: not __eaccelerator_config.errors
    fail_msg: "{{ __eaccelerator_config.errors }}"

- name: Check that eAccelerator has a source, where it must be built
  lvs.ha_web.assert:
    that: __eaccelerator_config.provider != 'native' or eaccelerator_native is truthy
    fail_msg: eAccelerator must be built for PHP {{ __eaccelerator_version }}. Give its source in eaccelerator_native.
