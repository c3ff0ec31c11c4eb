# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Goes by the record: PHP may be gone, so the steps cannot be evaluated. The list is for releases that kept no record.
- name: Uninstall the opcode cache
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: uninstall
  vars:
    __eaccelerator_traces:
      - /etc/php/*/fpm/conf.d/95-ha-web-eaccelerator.ini
      - "{{ __eaccelerator_snippets }}/eaccelerator.conf"
      - "{{ __eaccelerator_users }}"
      - /etc/ansible/facts.d/ha_web_eaccelerator.fact
      - {path: "{{ eaccelerator_native.ini | default('-') }}", holding: "{{ __eaccelerator_builds }}/"}
    packages_leaves:
      name: eaccelerator
      owns: "{{ __eaccelerator_role.owns + __eaccelerator_traces }}"
      directories: [/etc/ansible/facts.d, /etc/ansible]
