# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the state of keepalived and IPVS on all directors
  ansible.builtin.command:
    argv: "{{ __keepalived_state_command }}"
  delegate_to: "{{ item }}"
  loop: "{{ ha_web_topology.groups.directors
    | reject('in', ha_web_unreachable | default([])) if __keepalived_director else [] }}"
  register: __keepalived_seen
  changed_when: false
  check_mode: false
  # One that cannot be reached cannot take the VIPs either.
  failed_when: false
  ignore_unreachable: true
  # Without it one host that cannot be reached ends the play for all.
  ignore_errors: true

- name: Check that another director can take the VIPs
  lvs.ha_web.assert:
    that: __keepalived_readiness.ready | length > 0
    fail_msg: >-
      keepalived of {{ inventory_hostname }} is to give up its VIPs, and no other director is ready to take them:
      {{ __keepalived_peers | join(', ') }} must be reachable and not on standby, with keepalived running and a server
      for each service that has one on {{ inventory_hostname }}. Fix that, and run again.
  # A single director has no peer, and a stopped one no VIP.
  when:
    - __keepalived_peers | length > 0
    - __keepalived_readiness.runs
