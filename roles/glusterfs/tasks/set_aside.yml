# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Measure the room for a second copy
  lvs.ha_web.sh:
    cmd: |
      set -- $(df --block-size=1M --output=size,avail {{ glusterfs_root }} | tail --lines=1) \
        $(du --summarize --total --block-size=1M {{ __glusterfs_plan.restored[inventory_hostname] | join(' ') }} |
          tail --lines=1)
      echo $(($3 + $1 * {{ glusterfs_disk_reserve | int }} / 100 - $2))
  register: __glusterfs_lacking

- name: Check that the old bricks can be kept
  lvs.ha_web.assert:
    that: __glusterfs_lacking.stdout | int < 0
    fail_msg: >-
      {{ inventory_hostname }} was restored from a snapshot, and lacks {{ __glusterfs_lacking.stdout }} MiB to keep its
      old bricks beside new ones. Enlarge the disk. Or stop the units glusterd and ha-web-glusterfs-bricks there, and
      move {{ __glusterfs_plan.restored[inventory_hostname] | join(' and ') }} to another disk. Then run this again.
  any_errors_fatal: true

- name: Stop GlusterFS
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: stopped
  loop: [glusterd, ha-web-glusterfs-bricks]

- name: Move the old bricks to a folder outdated-TIME beside them
  ansible.builtin.shell:
    cmd: |
      set -e
      aside={{ glusterfs_root }}/outdated-$(date --utc +%Y%m%dT%H%M%SZ)
      mkdir --mode=0700 "$aside"
      mv {{ __glusterfs_plan.restored[inventory_hostname] | join(' ') }} "$aside"
    removes: "{{ __glusterfs_plan.restored[inventory_hostname] | first }}"
