# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that no remaining web server loses its database
  lvs.ha_web.assert:
    that: uninstall_users | length == 0
    fail_msg: >-
      {{ uninstall_users | join(', ') }} would go on without the database. Nothing was changed. Leave a member out of
      the limit, or uninstall these hosts too.
  vars:
    uninstall_users: "{{ ha_web_topology.groups.web | difference(ansible_play_hosts_all) }}"
  when:
    - inventory_hostname in ha_web_topology.groups.database
    - ha_web_topology.groups.database is subset(ansible_play_hosts_all)
