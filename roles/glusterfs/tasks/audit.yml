# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the host's volumes and bricks
  lvs.ha_web.glusterfs_info:
    root: "{{ glusterfs_root }}"
  register: __glusterfs_state

- name: Audit replicated storage
  lvs.ha_web.ensure:
    steps: "{{ __glusterfs_steps.values() | flatten }}"
    audit:
      problems: "{{ lookup('lvs.ha_web.role', 'glusterfs', audited=__glusterfs_state).problems }}"
      versions: [{name: glusterfs, command: glusterfsd --version}]
  register: __glusterfs_audit
  no_log: true
