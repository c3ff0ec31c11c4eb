# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that the host has a virtual router
  lvs.ha_web.assert:
    that: __keepalived_director or __keepalived_self.own_routers | length > 0
    fail_msg: >-
      {{ inventory_hostname }} has no virtual router. Put it into the group directors, or into the hosts of one of
      ha_web_virtual_routers.

- name: Check that the VRIDs are free
  ansible.builtin.import_tasks: check_vrids.yml

- name: Check the VRRP settings of directors that are not in this run
  ansible.builtin.include_tasks: check_absent_directors.yml
  when: __keepalived_absent | length > 0
