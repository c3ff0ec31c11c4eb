# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Restart the bricks of {{ __glusterfs_turn }}
  when: inventory_hostname == __glusterfs_turn
  any_errors_fatal: true
  block:
    - name: Wait until the other hosts have all files
      ansible.builtin.import_tasks: wait.yml

    - name: Stop the bricks, and let glusterd start them
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: restarted
      loop: [ha-web-glusterfs-bricks, glusterd]

    - name: Wait until the bricks have caught up
      ansible.builtin.import_tasks: wait.yml
