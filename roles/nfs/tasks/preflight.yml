# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# External shares can be tested before anything else is deployed.

- name: Gather the state of NFS
  ansible.builtin.import_tasks: gather.yml

- name: Check the requirements of the shares
  ansible.builtin.import_tasks: check_client.yml

- name: Test-mount external shares
  ansible.builtin.import_tasks: test_mount.yml
  vars:
    __nfs_on_trial: "{{ __nfs_client.external }}"
