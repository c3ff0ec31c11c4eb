# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Wait until the present bricks have all files
  ansible.builtin.include_tasks: wait.yml
  when: __glusterfs_leads

- name: Add a brick to each volume
  ansible.builtin.import_tasks: commands.yml
