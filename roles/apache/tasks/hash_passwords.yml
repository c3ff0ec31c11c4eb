# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# The same password gives the same hash: the salt comes from the names of host, file and user.
- name: Hash the passwords of protected paths
  ansible.builtin.command:
    argv: [openssl, passwd, "-6", -stdin, -salt, "{{ salt[:16] }}"]
    stdin: "{{ item.password }}"
  vars:
    salt: "{{ [inventory_hostname, item.file, item.name] | to_json | hash('sha256') }}"
  loop: "{{ __apache_config.logins }}"
  register: __apache_hashed
  changed_when: false
  check_mode: false
  no_log: true
