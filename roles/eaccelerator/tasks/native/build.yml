# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check PHP, source and directives, and build eAccelerator if needed
  lvs.ha_web.eaccelerator_build:
    archive: "{{ eaccelerator_native.archive }}"
    sha256: "{{ eaccelerator_native.sha256 }}"
    php_config: "{{ eaccelerator_native.php_config }}"
    ini: "{{ eaccelerator_native.ini }}"
    flags: "{{ eaccelerator_native.flags | default([], true) }}"
    autoconf: "{{ __eaccelerator_autoconf }}"
    settings: "{{ __eaccelerator_config.ini }}"
    any_version: "{{ eaccelerator_provider == 'native' }}"
    dest: "{{ __eaccelerator_builds }}"
  register: __eaccelerator_build
  # A dry run changes nothing.
  changed_when: __eaccelerator_build is changed and __eaccelerator_build.built

- name: Record which opcode cache is in use
  ansible.builtin.set_fact:
    eaccelerator_effective: eAccelerator {{ __eaccelerator_build.version }} on PHP {{ __eaccelerator_build.php }}
