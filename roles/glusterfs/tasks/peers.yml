# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Peers compare their volumes when they connect, and reject each other if a volume changes at that moment.
---
- name: Probe new hosts
  ansible.builtin.import_tasks: commands.yml
  vars:
    __glusterfs_commands: "{{ __glusterfs_plan.probing }}"

- name: Wait for the peers
  when: not ansible_check_mode
  any_errors_fatal: true
  vars:
    __glusterfs_connected: "{{ __glusterfs_peers.stdout | regex_findall('Uuid: (.*)\nState: Peer in Cluster .Connected')
      | intersect(__glusterfs_plan.peer_ids) | length == 2 }}"
  block:
    - name: Wait until each host is connected to the two others
      ansible.builtin.command:
        argv: [timeout, "10", gluster, peer, status]
      register: __glusterfs_peers
      until: __glusterfs_connected
      retries: 30
      delay: 2
      changed_when: false
      # The next task says why.
      ignore_errors: true

    - name: Check that the hosts accept each other
      lvs.ha_web.assert:
        that: __glusterfs_connected
        fail_msg: >-
          {{ inventory_hostname }} is not connected to both other hosts of replicated storage, or has rejected one. No
          volume was changed. See "gluster peer status" there, restart glusterd on all three hosts, and run this again.
