# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# To be run on all directors at once, before any keepalived reads the new topology: at its reload it
# removes at once what is no longer declared, and the kernel cuts the connections of what has been removed.

- name: Read the IPVS table
  lvs.ha_web.ipvs_info:
    statistics: false
  register: __keepalived_table
  # Before the first run there is none.
  failed_when: __keepalived_table is failed and 'has no IPVS' not in __keepalived_table.msg | default('')

- name: Drain the servers that leave
  ansible.builtin.include_tasks: drain_servers.yml
  when: (__keepalived_undeclared.enter + __keepalived_undeclared.leave) | length > 0
