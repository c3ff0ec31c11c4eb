# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Gather the state of NFS
  ansible.builtin.import_tasks: gather.yml

- name: Audit shared storage
  lvs.ha_web.ensure:
    steps: "{{ __nfs_declared_steps }}"
    audit: {mounts: "{{ nfs_mounts }}"}
  register: __nfs_audit
  no_log: true
