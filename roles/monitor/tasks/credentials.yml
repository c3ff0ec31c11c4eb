# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read or generate the monitor's credentials, on one host
  ansible.builtin.include_tasks: read_credentials.yml
  when: inventory_hostname == __monitor_first

- name: Share the monitor's credentials within the run
  ansible.builtin.set_fact:
    __monitor_credentials: "{{ known }}"
    "{{ __monitor_peer_fact }}": "{{ known.secret | lvs.ha_web.monitor_peer_secret }}"
  no_log: true
  vars:
    known: "{{ hostvars[__monitor_first]['__monitor_credentials'] }}"
