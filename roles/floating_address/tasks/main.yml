# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Configure the floating address
  lvs.ha_web.ensure:
    role: "{{ __floating_address_role }}"
    steps: "{{ __floating_address_steps }}"

- name: Wait until the floating address leads to a director
  lvs.ha_web.sh:
    cmd: /usr/local/bin/ha-web floating-address settle 2>&1
  register: __floating_address_settled
  failed_when: false
  when: not ansible_check_mode

- name: Warn if the floating address leads elsewhere
  lvs.ha_web.assert:
    that: __floating_address_settled.rc == 0
    fail_msg: "Floating address: {{ __floating_address_settled.stdout }}"
    warn: true
  when: not ansible_check_mode
