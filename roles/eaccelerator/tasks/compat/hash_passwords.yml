# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# The same password gives the same hash: the salt comes from the names of host and user.
- name: Hash the control page's passwords
  ansible.builtin.command:
    argv: [openssl, passwd, "-6", -stdin, -salt, "{{ salt[:16] }}"]
    stdin: "{{ item.value }}"
  vars:
    salt: "{{ [inventory_hostname, item.key] | to_json | hash('sha256') }}"
  loop: "{{ eaccelerator_control_users | dict2items }}"
  register: __eaccelerator_hashed
  changed_when: false
  check_mode: false
  no_log: true
