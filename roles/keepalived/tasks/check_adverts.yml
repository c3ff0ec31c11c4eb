# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# A host that hears no master takes the VIPs, whoever has them.
- name: Check that the master's adverts arrive
  vars:
    routers: "{{ __keepalived_awaited | default(__keepalived_self.director_routers) }}"
    peers: "{{ routers | map(attribute='hosts') | flatten | unique | reject('eq', inventory_hostname) }}"
  block:
    # By name: a router may hold a password, and Ansible shows the item of a task that fails.
    - name: Listen for the master's adverts
      lvs.ha_web.vrrp_info:
        interface: "{{ router.members[inventory_hostname].interface or keepalived_interface }}"
        seconds: "{{ 3.5 * router.advert_int_s }}"
      loop: "{{ routers | map(attribute='name') }}"
      register: __keepalived_others
      until: router.vrid in __keepalived_others.speakers | map(attribute='vrid')
      retries: 20
      delay: 0
      vars:
        router: "{{ ha_web_topology.virtual_routers | selectattr('name', 'eq', item) | first }}"
  rescue:
    - name: Stop keepalived, which would take the master for dead
      ansible.builtin.systemd_service:
        name: keepalived
        state: stopped
      when: __keepalived_stops_if_deaf is defined

    - name: Fail because no adverts arrive
      lvs.ha_web.fail:
        msg: >-
          {{ inventory_hostname }} hears no VRRP from {{ peers | join(', ') }}, and would hold the VIPs
          beside them. Something drops protocol 112 between them: a firewall such as ufw or firewalld on
          {{ inventory_hostname }}, or one of the network. docs/networks.md says what must pass. Let it pass, and run
          again.{{ ' Until then keepalived is stopped there.' if __keepalived_stops_if_deaf is defined else '' }}
