# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# eAccelerator itself, built on the node for the PHP 5 that is there.
---
- name: Check whether eAccelerator must be built
  ansible.builtin.import_tasks: native/build.yml
  check_mode: true

- name: Install the build tools
  lvs.ha_web.ensure:
    role: "{{ __eaccelerator_role }}"
    steps:
      - apt: {name: ["autoconf{{ __eaccelerator_autoconf }}", gcc, libc6-dev, make]}
  when: not __eaccelerator_build.built

- name: Build eAccelerator
  ansible.builtin.include_tasks: native/build.yml
  when: not __eaccelerator_build.built and not ansible_check_mode

- name: Enable eAccelerator, one node at a time
  lvs.ha_web.ensure:
    role: "{{ __eaccelerator_role }}"
    steps: "{{ __eaccelerator_native_steps }}"
  throttle: 1

- name: Test eAccelerator
  ansible.builtin.import_tasks: native/query.yml
  when: not ansible_check_mode

- name: Fail if eAccelerator does not work
  lvs.ha_web.fail:
    msg: >-
      {{ eaccelerator_effective }} does not work in {{ eaccelerator_native.service }} of {{ inventory_hostname }}:
      {{ __eaccelerator_fault }}. Undo it there by
      {{ 'cp ' ~ __eaccelerator_build.proved if __eaccelerator_build.can_undo else 'rm' }} {{ eaccelerator_native.ini }}
      and systemctl restart {{ eaccelerator_native.service }}.
  when: not ansible_check_mode and __eaccelerator_fault is truthy

- name: Save the working configuration, and remove old builds
  lvs.ha_web.ensure:
    role: "{{ __eaccelerator_role }}"
    steps: "{{ __eaccelerator_proved_steps + __eaccelerator_fact_steps }}"
