# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that the host is a real server
  lvs.ha_web.assert:
    that: inventory_hostname in ha_web_topology.nodes
    fail_msg: "{{ inventory_hostname }} is neither in the group web nor a real server of a virtual service."

- name: Check the NAT gateways
  ansible.builtin.include_tasks: gateways.yml
  when: __realserver_own_gateways | length > 0
