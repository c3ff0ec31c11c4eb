# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Find the required build of eAccelerator
  ansible.builtin.import_tasks: build.yml
  check_mode: true

- name: Test eAccelerator
  ansible.builtin.import_tasks: query.yml

- name: Audit eAccelerator
  lvs.ha_web.ensure:
    steps: "{{ __eaccelerator_native_steps + __eaccelerator_proved_steps + __eaccelerator_fact_steps }}"
    audit:
      problems: "{{ [problem] if __eaccelerator_fault else [] }}"
  vars:
    problem:
      subject: "{{ eaccelerator_native.service }}"
      words: "eAccelerator does not work as declared: {{ __eaccelerator_fault }}"
      aspect: services
  register: __eaccelerator_audit
