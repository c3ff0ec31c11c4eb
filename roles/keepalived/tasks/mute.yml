# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Virtual routers with hosts of their own, on all their present and former hosts at once, before any is reconfigured.
# Hosts that do not accept each other's adverts all take the VIPs. So while a router changes, only one may be master.
- name: Find the virtual routers that change
  lvs.ha_web.vrrp_mute:
    routers: "{{ __keepalived_self.own_routers }}"
  register: __keepalived_changes
  no_log: "{{ __keepalived_has_password }}"

- name: Mute the backups of virtual routers that change
  ansible.builtin.include_tasks: mute_backups.yml
  when: __keepalived_changing | length > 0
