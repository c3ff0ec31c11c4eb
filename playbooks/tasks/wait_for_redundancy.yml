# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# After a host may have been away, and before the next one goes.
---
- name: Wait until the host is back in the database
  ansible.builtin.include_role:
    name: lvs.ha_web.mariadb
    tasks_from: wait
  vars:
    # Skips the role packages, which may install something.
    packages_installed: {}
  when: inventory_hostname in ha_web_topology.groups.database and not ansible_check_mode

- name: Wait until the host's bricks have all files
  ansible.builtin.include_role:
    name: lvs.ha_web.glusterfs
    tasks_from: wait
  vars:
    packages_installed: {}
  when: inventory_hostname in ha_web_topology.groups.replicated_storage
