# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Runs __glusterfs_commands on one host. glusterd refuses them while peers connect, or while it has another at work.
---
- name: Run GlusterFS' commands
  ansible.builtin.command:
    argv: "{{ ['true'] if ansible_check_mode else ['gluster', '--mode=script'] + item }}"
  loop: "{{ __glusterfs_commands if __glusterfs_leads else [] }}"
  loop_control:
    label: "{{ item | join(' ') }}"
    break_when: __glusterfs_done.rc != 0
  register: __glusterfs_done
  until: __glusterfs_done.rc == 0
  retries: 10
  delay: 3
  changed_when: true
  check_mode: false
  any_errors_fatal: true
