# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Hash the control page's passwords
  ansible.builtin.import_tasks: hash_passwords.yml

- name: Query the opcode cache
  ansible.builtin.import_tasks: query.yml

- name: Audit OPcache and APCu
  lvs.ha_web.ensure:
    steps: "{{ __eaccelerator_compat_steps + __eaccelerator_page_steps + __eaccelerator_reloaded_steps + fact }}"
    audit:
      # A PHP-FPM that does not run is a finding of the role php.
      problems: "{{ [__eaccelerator_problem] if __eaccelerator_answer and __eaccelerator_mismatches else [] }}"
  vars:
    fact: "{{ __eaccelerator_fact_steps if __eaccelerator_answer else [] }}"
  register: __eaccelerator_audit
  no_log: true
