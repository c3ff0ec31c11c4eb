# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the state of the certificates
  ansible.builtin.command:
    argv: ["{{ __acme_command }}", status]
  register: __acme_status
  changed_when: false
  # A certificate with a problem is a result, which the caller reports.
  failed_when: false
  check_mode: false
