# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that all hosts of the virtual routers were reconfigured
  ansible.builtin.import_tasks: check_router_hosts.yml

- name: Remove keepalived from a host that has no virtual router left
  ansible.builtin.include_tasks: uninstall.yml
  when: not __keepalived_director and not __keepalived_self.own_routers

# One whose track script fails gets none, which is no reason to keep the backups muted.
- name: Wait until the masters hold their VIPs
  lvs.ha_web.vrrp_mute:
    routers: "{{ __keepalived_self.own_routers }}"
  register: __keepalived_masters
  until: __keepalived_muted.keeps is subset(__keepalived_masters.holds)
  retries: "{{ __keepalived_self.three_adverts | int + 5 }}"
  delay: 1
  failed_when: false
  no_log: "{{ __keepalived_has_password }}"
  when: not ansible_check_mode

- name: Check that the backups hear their masters
  ansible.builtin.include_tasks: check_adverts.yml
  vars:
    __keepalived_awaited: "{{ __keepalived_self.own_routers | selectattr('name', 'in', __keepalived_changing)
      | selectattr('name', 'in', __keepalived_hostvars | map(attribute='__keepalived_masters.holds', default=[])
      | flatten) | rejectattr('name', 'in', __keepalived_muted.keeps) }}"
  when: not ansible_check_mode and __keepalived_awaited | length > 0

- name: Unmute the virtual routers
  lvs.ha_web.vrrp_mute:
    routers: "{{ __keepalived_self.own_routers }}"
    state: applied
  no_log: "{{ __keepalived_has_password }}"
