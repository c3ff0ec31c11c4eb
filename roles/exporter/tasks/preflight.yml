# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the version of Apache's exporter
  ansible.builtin.import_role:
    name: lvs.ha_web.packages
    tasks_from: version
  vars:
    __packages_name: prometheus-apache-exporter
  when: __exporter_web

- name: Compute the exporters' configuration
  ansible.builtin.set_fact:
    __exporter_config: "{{ lookup('lvs.ha_web.role', 'exporter',
      apache_exporter=__packages_version.stdout | default('')) }}"

- name: Check the exporters' settings
  lvs.ha_web.assert:
    that: not __exporter_config.errors
    fail_msg: "{{ __exporter_config.errors }}"

# Without nginx there is no folder and no output, without the role eaccelerator no fact.
- name: Read which opcode cache is in use
  lvs.ha_web.sh:
    cmd: test ! -d /etc/nginx/ha-web.d || cat /etc/ansible/facts.d/ha_web_eaccelerator.fact || echo {}
  register: __exporter_fact
  when: __exporter_web
