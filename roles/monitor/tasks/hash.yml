# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# The same password gives the same hash on all hosts and in all runs, and nobody can know its salt beforehand.
- name: Hash the monitor's passwords
  ansible.builtin.command:
    argv: [openssl, passwd, "-6", -stdin, -salt, "{{ salt[:16] }}"]
    stdin: "{{ item.value }}"
  vars:
    salt: "{{ [__monitor_secret, item.key] | to_json | hash('sha256') }}"
  loop: "{{ __monitor_config.passwords | dict2items }}"
  register: __monitor_hashed
  changed_when: false
  check_mode: false
  no_log: true
  when: __monitor_has_users
