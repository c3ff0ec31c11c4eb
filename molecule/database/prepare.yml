# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The members' data on small disks of their own: the one that all nodes share must not fill.
---
- name: Give the members of the database a disk
  hosts: database
  gather_facts: false
  tasks:
    - name: Make a disk for MariaDB
      ansible.builtin.import_tasks: ../shared/tasks/disk.yml
      vars: {disk_path: /var/lib/mysql, disk_owner: mysql, disk_size: 400M, disk_unit: mariadb}
