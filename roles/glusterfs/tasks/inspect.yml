# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the host's volumes and bricks
  lvs.ha_web.glusterfs_info:
    root: "{{ glusterfs_root }}"
  register: __glusterfs_state

- name: Plan the work on replicated storage
  ansible.builtin.set_fact:
    __glusterfs_plan: "{{ lookup('lvs.ha_web.role', 'glusterfs', present=ansible_play_batch) }}"

- name: Check that no file is at risk
  lvs.ha_web.assert:
    that: not __glusterfs_plan.errors
    fail_msg: "{{ __glusterfs_plan.errors }}"
  # Each cluster's errors once.
  when: inventory_hostname not in (ansible_play_batch | select('in', ha_web_topology.replicated_storage.hosts))[1:]
  any_errors_fatal: true

- name: Check the shares that get a new volume
  ansible.builtin.include_tasks: check_new_shares.yml
  when: __glusterfs_leads and __glusterfs_plan.new | length > 0 and not glusterfs_new_shares | bool
