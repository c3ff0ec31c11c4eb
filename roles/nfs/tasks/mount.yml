# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check the requirements of the shares
  ansible.builtin.import_tasks: check_client.yml

- name: Check that no other NFS client has the same host name
  lvs.ha_web.assert:
    that: others | length == 0
    fail_msg: >-
      {{ inventory_hostname }} and {{ others | join(' and ') }} have the same host name,
      {{ ansible_facts['nodename'] }}. The NFS server would treat them as one client, and drop the locks of one when the
      other connects. Give each a unique name with hostnamectl.
  vars:
    others: "{{ lookup('lvs.ha_web.role', 'nfs', play_hosts=ansible_play_hosts_all).same_name }}"

- name: Prepare the shares that are external, new or obsolete
  ansible.builtin.include_tasks: prepare_mounts.yml
  when: __nfs_needs_trial or __nfs_obsolete | length > 0

- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Install the storage clients, the mount units and the storage watcher
  lvs.ha_web.ensure:
    role: "{{ __nfs_role }}"
    steps: "{{ __nfs_client_steps }}"
    reload: false
  register: __nfs_mounted

- name: Remount the shares whose settings have changed
  ansible.builtin.include_tasks: remount.yml
  when: __nfs_mounted.unread | length > 0

# A server that is down is no reason to leave a web server as it is.
- name: Wait until the shares are mounted
  lvs.ha_web.sh:
    cmd: systemctl show --property=StatusText --value ha-web-storage
  register: __nfs_status
  # Only GlusterFS can take longer than the watcher's start.
  until: ansible_check_mode or 'glusterfs' not in __nfs_client.types or __nfs_status.stdout == __nfs_all_there
    or __nfs_status.attempts == 25
  retries: 25
  delay: 3

- name: Warn of shares that are not mounted
  lvs.ha_web.assert:
    that: ansible_check_mode or __nfs_status.stdout == __nfs_all_there
    fail_msg: "{{ inventory_hostname }} goes on without storage: {{ __nfs_status.stdout }}"
    warn: true
