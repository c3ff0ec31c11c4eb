# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Gather the state of NFS
  ansible.builtin.import_tasks: gather.yml

- name: Mount the declared shares
  ansible.builtin.include_tasks: mount.yml
  when: __nfs_mounts_any

- name: Unmount all shares and remove the storage watcher
  lvs.ha_web.ensure:
    # The watcher first, which would mount them again.
    steps: "{{ __nfs_steps.watcher + __nfs_steps.units + __nfs_steps.packages }}"
    present: false
  when: not __nfs_mounts_any and __nfs_obsolete | length > 0
