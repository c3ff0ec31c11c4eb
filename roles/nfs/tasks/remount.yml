# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Remount the shares whose settings have changed
  vars:
    switched: "{{ __nfs_client.mounts | selectattr('type', 'eq', 'glusterfs')
      | selectattr('unit', 'in', __nfs_mounted.unread) }}"
    following: "{{ __nfs_tried.following | default([]) if __nfs_needs_trial else [] }}"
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
