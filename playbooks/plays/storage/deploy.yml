# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Storage
  hosts: "{{ ['storage'] | select('in', groups) }}"
  gather_facts: false
  # Their owners change later, together with the user of PHP.
  vars: &handovers
    __shares_changing_hands: "{{ ha_web_topology.groups.web | map('extract', hostvars)
      | map(attribute='__application_handovers', default=[]) | flatten | map(attribute='name') }}"
  roles:
    - role: lvs.ha_web.nfs
      vars:
        __nfs_keeps_clients: true
      tags: [nfs]

- name: Replicated storage
  hosts: "{{ ['replicated_storage'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  vars: *handovers
  roles:
    - role: lvs.ha_web.glusterfs
      vars:
        __glusterfs_in_site: true
      tags: [glusterfs, nfs]
