# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that the run has all hosts of the virtual routers that change
  ansible.builtin.import_tasks: check_router_hosts.yml

# First: a host with mute files and no record counts as deployed, and its own keepalived.conf would get no backup.
- name: Record the state that an uninstall restores
  lvs.ha_web.found:
    roles: ["{{ __keepalived_role | lvs.ha_web.footprint(__keepalived_steps) }}"]
    key: "{{ __keepalived_role.name }}"
  when: __keepalived_self.own_routers | length > 0

- name: Release the VIPs of virtual routers that the host leaves
  lvs.ha_web.vrrp_mute:
    routers: "{{ __keepalived_self.own_routers }}"
    state: released
  no_log: "{{ __keepalived_has_password }}"

- name: Find the masters of the virtual routers
  lvs.ha_web.vrrp_mute:
    routers: "{{ __keepalived_self.own_routers }}"
  register: __keepalived_masters
  no_log: "{{ __keepalived_has_password }}"

- name: Mute all but the masters
  lvs.ha_web.vrrp_mute:
    routers: "{{ __keepalived_self.own_routers }}"
    state: muted
    changing: "{{ __keepalived_changing }}"
    holds: "{{ dict(__keepalived_hosts | zip(__keepalived_hostvars
      | map(attribute='__keepalived_masters.holds', default=[]))) }}"
    host: "{{ inventory_hostname }}"
  register: __keepalived_muted
  no_log: "{{ __keepalived_has_password }}"
