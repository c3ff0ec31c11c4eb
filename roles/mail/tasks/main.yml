# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Run the preflight checks of the mail queue, unless already done
  ansible.builtin.include_tasks: preflight.yml
  when: __mail_other is not defined

- name: Check the mail relay
  lvs.ha_web.assert:
    that: __mail_config.queued | default(false)
    fail_msg: "{{ __mail_config.errors or 'ha_web_mail_relay needs no queue. Write it as a mapping: {host: ...}.' }}"

- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Look whether the host is one of a copy
  ansible.builtin.import_tasks: inspect.yml

- name: Install, configure and start Postfix
  lvs.ha_web.ensure:
    role: "{{ __mail_role }}"
    steps: "{{ __mail_steps }}"
