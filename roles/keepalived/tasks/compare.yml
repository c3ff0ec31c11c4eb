# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Compare keepalived's packages, files and units
  lvs.ha_web.ensure:
    role: "{{ __keepalived_role }}"
    steps: "{{ __keepalived_steps.values() | flatten }}"
  check_mode: true
  diff: false
  changed_when: false
  register: __keepalived_compared

- name: Compare the track files
  lvs.ha_web.track_files:
    virtual_services: "{{ ha_web_topology.virtual_services }}"
  check_mode: true
  diff: false
  changed_when: false
  register: __keepalived_tracked

- name: Compare the running keepalived with its program and configuration
  ansible.builtin.import_tasks: state.yml
