# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Shut former clients out of the volumes
  ansible.builtin.include_tasks: commands.yml
  vars:
    __glusterfs_commands: "{{ __glusterfs_plan.closing }}"
  when: __glusterfs_plan.closing | length > 0

- name: Shut former hosts and clients out of the packet filter
  lvs.ha_web.ensure:
    role: "{{ __glusterfs_role }}"
    steps: "{{ __glusterfs_steps.access }}"
  when: __glusterfs_plan.allowed != __glusterfs_config.allowed

- name: Wait until new bricks have all files
  ansible.builtin.include_tasks: wait.yml
  when: __glusterfs_leads and __glusterfs_plan.replaced + __glusterfs_plan.growing != []

- name: Restart outdated bricks, one host at a time
  ansible.builtin.include_tasks: restart.yml
  # site deploys the other hosts while one is down, and leaves this to a later run.
  loop: "{{ [] if __glusterfs_in_site | default(false) and __glusterfs_plan.absent else __glusterfs_plan.outdated }}"
  loop_control:
    loop_var: __glusterfs_turn
