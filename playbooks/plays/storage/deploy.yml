# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Storage
  hosts: "{{ ['storage'] | select('in', groups) }}"
  gather_facts: false
  roles:
    - role: lvs.ha_web.nfs
      vars:
        __nfs_keeps_clients: true
      tags: [nfs]

- name: Replicated storage
  hosts: "{{ ['replicated_storage'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: lvs.ha_web.glusterfs
      vars:
        __glusterfs_in_site: true
      tags: [glusterfs, nfs]
