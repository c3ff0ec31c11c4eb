# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# After a run with __nfs_keeps_clients, once shares have moved and former clients have unmounted them.

- name: Remove the NFS exports and clients that are no longer declared
  ansible.builtin.include_tasks: server.yml
  when: __nfs_host.exports | default(false) and (__nfs_undeclared + __nfs_former) | length > 0
