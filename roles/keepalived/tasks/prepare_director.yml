# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check the track files
  lvs.ha_web.track_files:
    virtual_services: "{{ ha_web_topology.virtual_services }}"
  check_mode: true
  diff: false
  changed_when: false
  register: __keepalived_tracked

- name: Create the missing track files
  ansible.builtin.include_tasks: create_track_files.yml
  when: __keepalived_tracked.diff.after is truthy

- name: Create keepalived's FIFOs
  lvs.ha_web.sh:
    cmd: |
      test ! -e {{ __keepalived_fifos.lvs }} || exit 0
      echo missing
      {{ '' if ansible_check_mode else 'systemd-tmpfiles --create ' ~ __keepalived_tmpfiles }}
  register: __keepalived_fifos_made
  changed_when: __keepalived_fifos_made.stdout == 'missing'
  when: ha_web_topology.monitor.enabled
