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

# Imported: a skipped task also resets __nfs_tried, which an earlier play of the run may have set.
- name: Test-mount new shares
  ansible.builtin.import_tasks: test_mount.yml
  when: __nfs_client.external | length > 0 or __nfs_host.sources | difference(declared) | length > 0
  vars:
    __nfs_on_trial: "{{ __nfs_client.mounts }}"
    declared: "{{ nfs_mounts | map(attribute='source') }}"

- name: Migrate the files of shares that move
  ansible.builtin.include_tasks: move.yml
  when: nfs_copy | bool and __nfs_tried.moving | default([]) | length > 0

- name: Abandon unfinished copies on shares that are used as they are
  lvs.ha_web.shares:
    mounts: "{{ __nfs_client.mounts | selectattr('name', 'in', __nfs_tried.moving) }}"
    secrets: "{{ nfs_secrets }}"
    state: abandoned
  when: not nfs_copy | bool and __nfs_tried.moving | default([]) | length > 0

- name: Stop the storage watcher before shares are unmounted
  ansible.builtin.systemd_service:
    name: ha-web-storage
    state: stopped
  when: __nfs_obsolete | length > 0

- name: Install the storage clients, the mount units and the storage watcher
  lvs.ha_web.ensure:
    role: "{{ __nfs_role }}"
    steps: "{{ __nfs_client_steps }}"
    reload: false
  register: __nfs_mounted

- name: Remount the shares whose settings have changed
  when: __nfs_mounted.unread | length > 0
  vars:
    switched: "{{ __nfs_client.mounts | selectattr('type', 'eq', 'glusterfs')
      | selectattr('unit', 'in', __nfs_mounted.unread) }}"
    following: "{{ __nfs_tried.following | default([]) }}"
  block:
    # A unit that is older than its file would be mounted anew.
    - name: Keep the mounts that follow a replaced host by themselves
      ansible.builtin.file:
        path: /etc/systemd/system/{{ item }}
        modification_time: "197001020000.00"
      loop: "{{ following }}"

    # Mounts of NFS would share their options with those that they replace.
    - name: Replace mounts of GlusterFS in an instant
      lvs.ha_web.shares:
        mounts: "{{ switched | rejectattr('unit', 'in', following) }}"
        state: switched
      when: switched | length > following | length

    - name: Unmount the other shares, and restart the storage watcher
      lvs.ha_web.ensure:
        steps:
          - systemd_service: {name: "{item}", state: stopped}
            each: "{{ __nfs_mounted.unread | difference(switched | map(attribute='unit')) }}"
          - systemd_service: {name: ha-web-storage, state: restarted}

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

- name: Report shares that are not mounted
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }} goes on without storage: {{ __nfs_status.stdout }}"
  when: not ansible_check_mode and __nfs_status.stdout != __nfs_all_there
