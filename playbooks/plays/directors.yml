# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# On all at once, and before any keepalived removes a server and breaks its connections.
- name: Prepare directors
  hosts: directors
  gather_facts: false
  tasks:
    - name: Renew the claim on the cluster
      ansible.builtin.import_tasks: ../tasks/renew_claim.yml
      tags: [always]

    - name: Drain the servers that leave the pool
      ansible.builtin.import_role:
        name: lvs.ha_web.keepalived
        tasks_from: drain
      tags: [keepalived]

    - name: Order the directors
      ansible.builtin.import_tasks: ../tasks/order_by_vips.yml
      tags: [always]

- name: Mute the backups of virtual routers that change
  hosts: &router_hosts "{{ ['ha_web_router_hosts'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Mute the backups
      ansible.builtin.import_role:
        name: lvs.ha_web.keepalived
        tasks_from: mute
      tags: [keepalived]

- name: Deploy directors one at a time, the master last
  hosts: ha_web_backups_first
  serial: 1
  gather_facts: false
  roles:
    - role: lvs.ha_web.ipvsadm
      tags: [ipvsadm]
    - role: lvs.ha_web.handover
      tags: [handover]
    - &keepalived
      role: lvs.ha_web.keepalived
      vars:
        __keepalived_in_site: true
        # All have listened above.
        keepalived_listen: 0
      tags: [keepalived]

- name: Apply VRRP changes on all directors
  hosts: directors
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Apply VRRP changes
      ansible.builtin.import_role:
        name: lvs.ha_web.keepalived
        tasks_from: apply_vrrp_changes
      tags: [keepalived]

- name: Order the other hosts of virtual routers
  hosts: "{{ ['ha_web_routers'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Order the hosts
      ansible.builtin.import_tasks: ../tasks/order_by_vips.yml
      tags: [always]

- name: Deploy the other hosts of virtual routers one at a time, the master last
  hosts: "{{ ['ha_web_backups_first', '!directors'] if 'ha_web_routers' in groups else [] }}"
  serial: 1
  gather_facts: false
  roles:
    - *keepalived

- name: Unmute the backups of virtual routers that have changed
  hosts: *router_hosts
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Unmute the backups
      ansible.builtin.import_role:
        name: lvs.ha_web.keepalived
        tasks_from: unmute
      tags: [keepalived]
