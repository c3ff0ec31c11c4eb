# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Inspect replicated storage, unless already done
  ansible.builtin.include_tasks: inspect.yml
  when: not __glusterfs_in_site | default(false)

- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Set bricks from a snapshot aside
  ansible.builtin.include_tasks: set_aside.yml
  when: __glusterfs_plan.restored[inventory_hostname] | length > 0

- name: Install GlusterFS, and admit new hosts and clients
  lvs.ha_web.ensure:
    role: "{{ __glusterfs_role | lvs.ha_web.footprint(__glusterfs_steps) }}"
    steps: "{{ __glusterfs_steps.install + __glusterfs_steps.access
      + ([] if inventory_hostname in __glusterfs_plan.newcomers else __glusterfs_steps.run) }}"
  vars:
    __glusterfs_allowed: "{{ __glusterfs_plan.allowed }}"

- name: Keep the packet filter in the kernel
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: keep
  when: packages_kept is not defined

- name: Prepare the folder of the bricks
  ansible.builtin.include_tasks: root.yml
  when: not __glusterfs_state.synchronous

- name: Let new hosts join
  ansible.builtin.include_tasks: join.yml
  when: __glusterfs_plan.newcomers | length > 0

- name: Change bricks and volumes
  ansible.builtin.include_tasks: change.yml
  when: __glusterfs_plan.replacing + __glusterfs_plan.changing + __glusterfs_plan.permissions != []
    or __glusterfs_plan.probing + __glusterfs_plan.growing != [] or __glusterfs_plan.restart

# site.yml does it later: until the directors have changed, former clients may be at work.
- name: Restart outdated bricks, and shut out former clients
  ansible.builtin.include_tasks: close.yml
  when: not __glusterfs_in_site | default(false)
