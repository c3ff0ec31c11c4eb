# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# The same password gives the same hash on all hosts and in all runs, and nobody can know its salt beforehand.
- name: Hash the monitor's passwords
  ansible.builtin.shell:
    cmd: |
      set -o errexit -o pipefail
      while IFS= read -r salt && IFS= read -r password; do
        printf '%s\n' "$password" | openssl passwd -6 -stdin -salt "${salt:0:16}"
      done
    executable: /bin/bash
    stdin: "{{ salts | zip(__monitor_config.passwords.values()) | flatten | join('\n') }}"
  vars:
    salts: "{{ [__monitor_secret] | product(__monitor_config.passwords) | map('to_json') | map('hash', 'sha256') }}"
  register: __monitor_hashed
  changed_when: false
  check_mode: false
  no_log: true
  when: __monitor_has_users and __monitor_config.passwords is truthy
