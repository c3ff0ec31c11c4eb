# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Create the folder of the bricks
  ansible.builtin.file:
    path: "{{ glusterfs_root }}"
    state: directory
    mode: "0755"

# GlusterFS confirms new files while they are only in memory. Folders and files inherit the attribute.
- name: Make writes to the bricks synchronous
  ansible.builtin.command:
    argv: [chattr, +S, "{{ glusterfs_root }}"]
  register: __glusterfs_flagged
  changed_when: __glusterfs_flagged.rc == 0
  # The next task warns, and so does each audit.
  failed_when: false

- name: Warn of a file system without synchronous writes
  ansible.builtin.debug:
    msg: >-
      {{ glusterfs_root }} cannot be made synchronous, so a power loss can take files that were confirmed. Use ext4 or
      XFS.
  when: not ansible_check_mode and __glusterfs_flagged.rc != 0
