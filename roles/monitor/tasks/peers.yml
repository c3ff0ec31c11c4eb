# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Also of hosts outside the run. The stored certificate of an unreachable host stays.
- name: Read the certificates of the monitor's hosts
  ansible.builtin.slurp:
    src: "{{ __monitor_tls }}/certificate.pem"
  delegate_to: "{{ item }}"
  loop: "{{ __monitor_hosts }}"
  when: inventory_hostname == __monitor_first
  register: __monitor_certificates
  failed_when: false
  ignore_unreachable: true
  # Without it one host that cannot be reached ends the play for all.
  ignore_errors: true
