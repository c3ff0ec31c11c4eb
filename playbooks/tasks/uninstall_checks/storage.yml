# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that no remaining web server mounts the node's shares
  lvs.ha_web.assert:
    that: uninstall_users | length == 0
    fail_msg: >-
      {{ uninstall_users | join(', ') }} would go on with folders of {{ inventory_hostname }} mounted. Nothing was
      changed. Remove them from ha_web_shares and run lvs.ha_web.site, or uninstall these hosts too.
  vars:
    uninstall_users: "{{ ha_web_topology.groups.web | difference(ansible_play_hosts_all) }}"
  when: ha_web_topology.nodes[inventory_hostname].exports | default([]) | length > 0
