# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Remove keepalived's unused FIFOs
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ __keepalived_fifos.values() | list }}"
  when: not __keepalived_monitored

# Its path unit does so when the file changes, but not when the unit is new.
- name: Copy keepalived.conf for the monitor
  ansible.builtin.systemd_service:
    name: ha-web-keepalived-shown.service
    state: started
  when: __keepalived_monitored and not ansible_check_mode
