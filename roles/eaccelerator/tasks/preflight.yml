# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Ask which PHP there is
  ansible.builtin.command:
    argv: ["{{ eaccelerator_native.php_config }}", --version]
  register: __eaccelerator_asked
  changed_when: false
  check_mode: false
  failed_when: false
  when: eaccelerator_native.php_config is defined

- name: Stop where there is none
  ansible.builtin.assert:
    that: __eaccelerator_asked is not skipped or php_version is defined
    fail_msg: >-
      {{ inventory_hostname }} has no known PHP: run the role php first, by roles: or import_role, or describe your
      own PHP 5 in eaccelerator_native.
    quiet: true

# Also where its role has run in another play.
- name: Load the values of PHP
  ansible.builtin.include_vars: "{{ role_path }}/../php/vars/main.yml"
  when: __eaccelerator_asked is skipped

- name: Stop where directives have nothing to become
  ansible.builtin.assert:
    that: __eaccelerator_errors | length == 0
    fail_msg: "{{ __eaccelerator_errors }}"
    quiet: true

- name: Work out who serves, and with which settings
  ansible.builtin.set_fact:
    __eaccelerator_made: "{{ __eaccelerator_wishes | lvs.ha_web.eaccelerator_configuration(__eaccelerator_version) }}"

- name: Stop where eAccelerator has no source
  ansible.builtin.fail:
    msg: eAccelerator must be built for PHP {{ __eaccelerator_version }}. Give its source in eaccelerator_native.
  when: __eaccelerator_made.provider == 'native' and eaccelerator_native is falsy
