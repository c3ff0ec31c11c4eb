# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Run Apache's preflight checks
  ansible.builtin.import_tasks: preflight.yml

- name: Hash passwords
  ansible.builtin.import_tasks: hash_passwords.yml

- name: Install, configure and run Apache
  lvs.ha_web.ensure:
    role: "{{ __apache_role }}"
    steps: "{{ __apache_steps }}"
    reload: "{{ not __reload_later | default(false) }}"
  register: __apache_done
