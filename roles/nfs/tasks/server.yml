# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Gather the state of NFS
  ansible.builtin.import_tasks: gather.yml

- name: Export the declared shares
  ansible.builtin.include_tasks: export.yml
  when: nfs_exports | length > 0

# The shared files are kept.
- name: Remove all NFS exports and stop the NFS server
  lvs.ha_web.ensure:
    steps: "{{ __nfs_steps.server }}"
    present: false
  when: nfs_exports | length == 0 and __nfs_host.exports and not __nfs_keeps_clients | default(false)
