# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that the host is a director
  lvs.ha_web.assert:
    that: inventory_hostname in groups['directors']
    fail_msg: "{{ inventory_hostname }} is not in the group directors. Apply this role to directors only."

- name: Check that handover is enabled if directors are also real servers
  lvs.ha_web.assert:
    that: handover_enabled | bool or ha_web_topology.handover.serving | length == 0
    fail_msg: >-
      {{ ha_web_topology.handover.serving | join(', ') }} are both directors and real servers, which needs this role.
      Remove handover_enabled: false, or use separate hosts.
