# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Imported: a skipped task also resets __nfs_tried, which an earlier play of the run may have set.
- name: Test-mount new shares
  ansible.builtin.import_tasks: test_mount.yml
  when: __nfs_needs_trial
  vars:
    __nfs_on_trial: "{{ __nfs_client.mounts }}"

- name: Migrate the files of shares that move
  ansible.builtin.include_tasks: move.yml
  when: nfs_copy | bool and __nfs_tried.moving | default([]) | length > 0

- name: Abandon unfinished copies on shares that are used as they are
  lvs.ha_web.shares:
    mounts: "{{ __nfs_client.mounts | selectattr('name', 'in', __nfs_tried.moving) }}"
    secrets: "{{ nfs_secrets }}"
    state: abandoned
  when: not nfs_copy | bool and __nfs_tried.moving | default([]) | length > 0

- name: Stop the storage watcher before shares are unmounted
  ansible.builtin.systemd_service:
    name: ha-web-storage
    state: stopped
  when: __nfs_obsolete | length > 0
