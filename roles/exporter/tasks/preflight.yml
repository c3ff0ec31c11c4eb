# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Compute the exporters' configuration
  ansible.builtin.set_fact:
    __exporter_config: "{{ lookup('lvs.ha_web.role', 'exporter',
      release=ansible_facts['distribution_major_version']) }}"

- name: Check the exporters' settings
  ansible.builtin.assert:
    that: not __exporter_config.errors
    fail_msg: "{{ __exporter_config.errors }}"
    quiet: true

# Without nginx there is no folder and no output, without the role eaccelerator no fact.
- name: Read which opcode cache is in use
  ansible.builtin.shell:
    cmd: test ! -d /etc/nginx/ha-web.d || cat /etc/ansible/facts.d/ha_web_eaccelerator.fact || echo {}
  register: __exporter_fact
  changed_when: false
  check_mode: false
  when: __exporter_web
