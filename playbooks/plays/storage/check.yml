# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check storage
  hosts: "{{ ['web', 'storage'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that shares keep their files
      ansible.builtin.include_role:
        name: lvs.ha_web.nfs
        tasks_from: check_paths
        apply: {tags: [nfs]}
      tags: [nfs]
      when: ha_web_topology.nodes[inventory_hostname].exports | length > 0

    - name: Check that PHP's pools can read their sessions
      ansible.builtin.include_role:
        name: lvs.ha_web.php
        tasks_from: check_sessions
        apply: {tags: [php]}
      tags: [php]
      when: inventory_hostname in ha_web_topology.groups.web

    - name: Test-mount external shares
      ansible.builtin.include_role:
        name: lvs.ha_web.nfs
        tasks_from: preflight
        apply: {tags: [nfs]}
      tags: [nfs]
      when: ha_web_topology.nodes[inventory_hostname].mounts | selectattr('external') | length > 0

- name: Check replicated storage
  hosts: "{{ ['replicated_storage'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tags: [glusterfs, nfs]
  tasks:
    - name: Check hosts and bricks
      ansible.builtin.include_role:
        name: lvs.ha_web.glusterfs
        tasks_from: inspect
        apply: {tags: [glusterfs, nfs]}
