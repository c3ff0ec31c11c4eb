# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Sets ha_web_answering to the reachable directors, whatever the limit. One that is off balances nothing.
---
- name: Ping the directors
  ansible.builtin.ping:
  delegate_to: "{{ item }}"
  loop: "{{ ha_web_topology.groups.directors | reject('in', ha_web_unreachable | default([])) }}"
  register: ha_web_pings
  ignore_unreachable: true
  # Otherwise one unreachable host ends the play for all.
  ignore_errors: true

- name: Record the reachable directors
  ansible.builtin.set_fact:
    ha_web_answering: "{{ ha_web_pings.results | selectattr('ping', 'defined') | map(attribute='item') }}"
