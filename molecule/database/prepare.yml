# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The members' data on small disks of their own: the one that all nodes share must not fill.
---
- name: Give the members of the database a disk
  hosts: database
  gather_facts: false
  tasks:
    - name: Install the tools of ext4
      ansible.builtin.apt:
        name: e2fsprogs
        install_recommends: false

    # A container has no udev, which would make the devices.
    - name: Mount the disk at every boot
      ansible.builtin.copy:
        dest: /etc/systemd/system/database-disk.service
        mode: "0644"
        content: |
          [Unit]
          Before=mariadb.service
          [Service]
          Type=oneshot
          RemainAfterExit=yes
          ExecStart=sh -ec 'modprobe loop; test -e /dev/loop-control || mknod /dev/loop-control c 10 237; \
            for n in $$(seq 0 15); do test -e /dev/loop$$n || mknod /dev/loop$$n b 7 $$n; done; \
            device=$$(losetup --find --show /database.disk); mount $$device /var/lib/mysql; losetup --detach $$device'
          [Install]
          RequiredBy=mariadb.service

    - name: Make the disk
      ansible.builtin.shell:
        cmd: >-
          mkfs.ext4 -q -m 0 -b 4096 -d /var/lib/mysql -E root_owner=$(id -u mysql):$(id -g mysql) /database.disk 400M &&
          systemctl enable --now database-disk
        creates: /database.disk
