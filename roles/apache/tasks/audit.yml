# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Hash passwords
  ansible.builtin.import_tasks: hash_passwords.yml

- name: Audit Apache
  lvs.ha_web.ensure:
    steps: "{{ __apache_steps }}"
    audit:
      commands: [{subject: /etc/apache2/apache2.conf, words: refused by Apache, command: apache2ctl -t}]
      versions: [{name: apache, command: apache2ctl -v}]
  register: __apache_audit
  no_log: true
