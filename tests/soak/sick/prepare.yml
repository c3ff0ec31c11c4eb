# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Give database and bricks disks of their own
  ansible.builtin.import_playbook: ../../../molecule/three_hosts/prepare.yml

# The root file system is that of all nodes, and cannot fail for one.
- name: Give the logs a disk of their own
  hosts: web
  gather_facts: false
  tasks:
    - name: Make a disk for the logs
      ansible.builtin.import_tasks: ../../../molecule/shared/tasks/disk.yml
      vars: {disk_path: /var/log, disk_owner: root, disk_size: 1G, disk_unit: systemd-journal-flush}

    - name: Move the journal to it
      ansible.builtin.systemd_service:
        name: systemd-journald
        state: restarted
