# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the configuration and the keys
  ansible.builtin.import_tasks: load.yml

- name: Read the state of the certificates
  ansible.builtin.import_tasks: status.yml

- name: Audit the renewal of certificates
  lvs.ha_web.ensure:
    steps: "{{ __acme_steps + __acme_timer_steps }}"
    audit:
      problems: "{{ warnings | map('zip', ['subject', 'words']) | map('items2dict', key_name=1, value_name=0)
        | map('combine', advice) }}"
  register: __acme_audit
  no_log: true
  vars:
    warnings: "{{ __acme_status.stdout | default('') | regex_findall('(?m)^WARNING: (\\S+) (.*)\\.$') }}"
    advice: {aspect: services, remedy: "Remove the cause, and run site.yml."}
