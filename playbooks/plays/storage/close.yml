# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Clean up storage
  hosts: "{{ ['storage'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Remove former clients from the exports
      ansible.builtin.import_role:
        name: lvs.ha_web.nfs
        tasks_from: close
      tags: [nfs]

- name: Finish the changes of replicated storage
  hosts: "{{ ['replicated_storage'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Restart outdated bricks, and shut out former clients
      ansible.builtin.import_role:
        name: lvs.ha_web.glusterfs
        tasks_from: close
      vars:
        __glusterfs_in_site: true
      tags: [glusterfs, nfs]

# Only when all web servers have changed their mounts, and another host has taken the bricks' place.
- name: Clean up the former hosts of replicated storage
  hosts: "{{ ['ha_web_former_replicated_storage'] | select('in', groups) }}"
  gather_facts: false
  tags: [glusterfs, nfs]
  vars:
    mounting: "{{ ha_web_topology.groups.web | map('extract', hostvars) | selectattr('__nfs_considered', 'defined')
      | map(attribute='inventory_hostname') }}"
    replacing: "{{ ha_web_topology.groups.replicated_storage | map('extract', hostvars) }}"
  tasks:
    - name: Uninstall GlusterFS, and keep the bricks
      ansible.builtin.include_role:
        name: lvs.ha_web.glusterfs
        tasks_from: uninstall
        apply: {tags: [glusterfs, nfs]}
      when:
        - ha_web_topology.groups.web is subset(mounting)
        - replacing | rejectattr('__glusterfs_plan', 'defined') | length == 0
