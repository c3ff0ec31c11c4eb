# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Look for nginx's include directory
  ansible.builtin.stat:
    path: "{{ __eaccelerator_snippets }}"
  register: __eaccelerator_nginx

- name: Fail if nginx is not set up
  lvs.ha_web.fail:
    msg: "The control page needs nginx, and ha_web_eaccelerator_port is set: run the role nginx first."
  when: not ansible_check_mode and not __eaccelerator_nginx.stat.exists

- name: Install openssl
  lvs.ha_web.ensure:
    role: "{{ __eaccelerator_role }}"
    steps: [apt: {name: openssl}]
  register: __eaccelerator_openssl

- name: Hash the control page's passwords
  ansible.builtin.import_tasks: hash_passwords.yml
  when: not ansible_check_mode or __eaccelerator_openssl is not changed
