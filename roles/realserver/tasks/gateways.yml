# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Look up the routes to the NAT gateways
  lvs.ha_web.sh:
    cmd: ip route get {{ item | quote }}
  loop: "{{ __realserver_own_gateways }}"
  register: __realserver_routes
  failed_when: false

- name: Check that each NAT gateway is on a local network
  lvs.ha_web.assert:
    that: item.rc == 0 and item.stdout is search(' dev ') and item.stdout is not search(' via |local ')
    fail_msg: >-
      {{ inventory_hostname }} has no network in common with the NAT gateway {{ item.item }}:
      {{ (item.stdout or item.stderr) | trim }}. Set ha_web_nat_gateway to a free address of the network that the real
      servers share with the directors, or remove it and route the NAT replies yourself.
  loop: "{{ __realserver_routes.results }}"
  loop_control:
    label: "{{ item.item }}"
