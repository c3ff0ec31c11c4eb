# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Prepare the controller
  hosts: localhost
  connection: local
  gather_facts: false
  strategy: ansible.builtin.linear
  tasks:
    - name: Pack the applications
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, lab.tools.applications]
      changed_when: true

# On these a power loss takes what was not synced: tests/lab/faults/hosts.py.
- name: Give database and bricks disks of their own
  hosts: web
  gather_facts: false
  tasks:
    - name: Make a disk for MariaDB
      ansible.builtin.import_tasks: ../shared/tasks/disk.yml
      vars: {disk_path: /var/lib/mysql, disk_owner: mysql, disk_size: 800M, disk_unit: mariadb}

    - name: Make a disk for GlusterFS
      ansible.builtin.import_tasks: ../shared/tasks/disk.yml
      vars: {disk_path: /srv/ha-web/bricks, disk_owner: root, disk_size: 1G, disk_unit: glusterd}

    # glusterd calls it some dozen times at each start: 8 s of the processor that all nodes share.
    - name: Remove GlusterFS' geo-replication
      ansible.builtin.shell:
        cmd: rm --force /usr/lib*/glusterfs/gsyncd /usr/lib/*/glusterfs/gsyncd
      changed_when: true
