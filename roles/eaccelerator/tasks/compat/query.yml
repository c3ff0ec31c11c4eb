# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# The caller handles a missing or wrong answer.
- name: Query the opcode cache's status
  lvs.ha_web.opcache_info:
    socket: "{{ __eaccelerator_config.socket }}"
    script: "{{ __eaccelerator_config.admin_path }}/opcache.php"
  register: __eaccelerator_proof
  failed_when: false
  # After a reload, an old worker may still answer.
  until: not __eaccelerator_reloaded | default(false) or __eaccelerator_mismatches is falsy
  retries: 10
  delay: 1
  ignore_errors: true

- name: Record which opcode cache is in use
  ansible.builtin.set_fact:
    eaccelerator_effective: >-
      OPcache {{ said.opcache }}{{ apcu }} on PHP {{ said.php }}, in place of eAccelerator{{ idle }}
  vars:
    said: "{{ __eaccelerator_answer }}"
    apcu: "{{ ' and APCu ' ~ said.apcu.version if said.apcu else '' }}"
    idle: "{{ '' if said.enabled else ', switched off' }}"
  when: __eaccelerator_answer is truthy
