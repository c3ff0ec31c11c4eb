# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Also of hosts outside the run.
- name: Read the public keys of the monitor's hosts
  lvs.ha_web.sh:
    cmd: openssl x509 -in {{ __monitor_tls }}/certificate.pem -noout -pubkey
  delegate_to: "{{ item }}"
  loop: "{{ __monitor_hosts
    | reject('in', ha_web_unreachable | default([])) if inventory_hostname == __monitor_first else [] }}"
  register: __monitor_certificates
  failed_when: false
  ignore_unreachable: true
  # Without it one host that cannot be reached ends the play for all.
  ignore_errors: true

- name: Read the stored keys of hosts that are off
  lvs.ha_web.sh:
    cmd: cat {{ __monitor_peers }}/{{ item | quote }}.pem
  loop: "{{ __monitor_hosts | difference(__monitor_read | map(attribute='item')) }}"
  register: __monitor_stored_certificates
  # None is stored of a host that has never been on.
  failed_when: false
