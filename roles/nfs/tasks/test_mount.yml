# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install the storage clients
  lvs.ha_web.ensure:
    role: "{{ __nfs_role }}"
    steps: "{{ __nfs_steps.packages }}"

- name: Check that new shares can be mounted
  lvs.ha_web.shares:
    mounts: "{{ __nfs_on_trial }}"
    secrets: "{{ nfs_secrets }}"
  register: __nfs_tried
  any_errors_fatal: true
