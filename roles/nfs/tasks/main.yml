# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Set up the NFS server
  ansible.builtin.include_tasks: server.yml
  when: __nfs_serves

- name: Set up the mounts of shares
  ansible.builtin.include_tasks: client.yml
  when: __nfs_mounts_any or not __nfs_serves
