# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Gives nginx its final configuration, when the directors balance the declared ports.
---
- name: Wait until the new ports have servers
  lvs.ha_web.serving:
    virtual_services: "{{ ha_web_topology.virtual_services }}"
  delegate_to: "{{ item }}"
  loop: "{{ ha_web_topology.groups.directors | reject('in', ha_web_unreachable | default([])) }}"
  register: ha_web_ports_served
  # The end of the run tells of a service without a server.
  failed_when: false
  ignore_unreachable: true
  # Otherwise one unreachable host ends the play for all.
  ignore_errors: true
  when: not ansible_check_mode and inventory_hostname == ha_web_topology.groups.web
    | select('in', ansible_play_hosts) | first

- name: Configure nginx for the declared ports
  ansible.builtin.include_role:
    name: lvs.ha_web.nginx
    apply: {tags: [nginx]}
  vars:
    __nginx_in_transition: false
