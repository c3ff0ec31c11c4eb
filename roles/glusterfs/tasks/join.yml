# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the volumes' definitions
  lvs.ha_web.glusterfs_info:
    also: [definitions]
  register: __glusterfs_defined
  when: inventory_hostname == __glusterfs_plan.source
  no_log: true

- name: Join the pool
  when: inventory_hostname in __glusterfs_plan.newcomers
  block:
    - name: Write the pool's peers and volumes
      lvs.ha_web.glusterfs_peer:
        address: "{{ __glusterfs_address }}"
        peers: "{{ __glusterfs_plan.addresses | reject('eq', __glusterfs_address) }}"
        definitions: "{{ hostvars[__glusterfs_plan.source]['__glusterfs_defined'].definitions | to_json
          if __glusterfs_plan.source else omit }}"

    - name: Start GlusterFS
      lvs.ha_web.ensure:
        role: "{{ __glusterfs_role }}"
        steps: "{{ __glusterfs_steps.run }}"
