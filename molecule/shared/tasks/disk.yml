# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# A small disk of its own for a folder, with the files that are in it: disk_path, disk_owner, disk_size, and disk_unit,
# which needs it.
---
- name: Install the tools of ext4
  ansible.builtin.apt:
    name: e2fsprogs
    install_recommends: false

# A container has no udev, which would make the devices. What has reached the file outlasts the node, so needs no flush.
# A node's other disk may have made a device already, or take the free one first.
- name: Mount the disk at every boot
  ansible.builtin.copy:
    dest: /etc/systemd/system/{{ disk_unit }}-disk.service
    mode: "0644"
    content: |
      [Unit]
      DefaultDependencies={{ 'no' if disk_unit is match('systemd-') else 'yes' }}
      Before={{ disk_unit }}.service
      [Service]
      Type=oneshot
      RemainAfterExit=yes
      TimeoutStartSec=60
      ExecStart=sh -ec 'modprobe loop; mknod /dev/loop-control c 10 237 || true; \
        until device=$$(losetup --find | cut --delimiter=" " --fields=1); mknod $$device b 7 $${device#/dev/loop}; \
        losetup $$device /{{ disk_unit }}.disk; do :; done; \
        mount -o nobarrier $$device {{ disk_path }}; losetup --detach $$device'
      [Install]
      RequiredBy={{ disk_unit }}.service

- name: Make the disk
  ansible.builtin.shell:
    cmd: >-
      mkdir --parents {{ disk_path }} &&
      mkfs.ext4 -q -m 0 -b 4096 -I 512 -d {{ disk_path }}
      -E root_owner=$(id -u {{ disk_owner }}):$(id -g {{ disk_owner }})
      /{{ disk_unit }}.disk {{ disk_size }} && systemctl enable --now {{ disk_unit }}-disk
    creates: /{{ disk_unit }}.disk
