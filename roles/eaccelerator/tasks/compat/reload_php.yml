# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# One node at a time: requests wait meanwhile.
- name: Reload PHP-FPM
  ansible.builtin.systemd_service:
    name: "{{ __php_service_name }}"
    state: reloaded
  throttle: 1

- name: Query the opcode cache again
  ansible.builtin.import_tasks: query.yml
  vars:
    __eaccelerator_reloaded: true

- name: Fail if PHP-FPM does not run with the declared settings
  lvs.ha_web.fail:
    msg: >-
      PHP-FPM of {{ inventory_hostname }} {{ __eaccelerator_problem.words }}.
      {{ __eaccelerator_problem.remedy if __eaccelerator_answer else __eaccelerator_proof.msg }}
  when: __eaccelerator_mismatches is truthy
