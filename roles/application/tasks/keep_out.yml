# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Also when they return, until site.yml has updated them. Those that catch up by themselves also stay out unasked.
- name: Keep servers that missed the change out of the pool
  lvs.ha_web.real_server:
    name: "{{ item[0] }}"
    state: updating
    virtual_services: "{{ ha_web_topology.virtual_services }}"
  delegate_to: "{{ item[1] }}"
  loop: "{{ ha_web_topology.groups.web | reject('in', ansible_play_hosts + __application_followers)
    | product(ha_web_topology.groups.directors | reject('in', ha_web_unreachable | default([]))) }}"
  register: __application_kept_out
  ignore_unreachable: true
  when: __application_leads
