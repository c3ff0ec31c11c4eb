# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Before a host may go away: the database and replicated storage must be able to do without it.
---
- name: Check that the database can do without the host
  ansible.builtin.include_role:
    name: lvs.ha_web.mariadb
    tasks_from: check_quorum
  vars:
    # Skips the role packages, which may install something.
    packages_installed: {}
  when: inventory_hostname in ha_web_topology.groups.database + ha_web_topology.groups.arbitrator

- name: Wait until replicated storage can do without the host
  ansible.builtin.include_role:
    name: lvs.ha_web.glusterfs
    tasks_from: wait
  vars:
    packages_installed: {}
    __glusterfs_without: ["{{ __glusterfs_address }}"]
  when: inventory_hostname in ha_web_topology.groups.replicated_storage
