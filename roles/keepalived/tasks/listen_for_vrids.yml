# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Listen for foreign VRRP adverts
  lvs.ha_web.vrrp_info:
    interface: "{{ item }}"
    seconds: "{{ [keepalived_listen | float, __keepalived_self.three_adverts] | max }}"
  loop: "{{ __keepalived_places.interfaces }}"
  register: __keepalived_heard
  when: __keepalived_places.ids | select('match', item ~ ' ') is not subset(__keepalived_known.stdout_lines)

- name: Check that no foreign router has our VRIDs
  lvs.ha_web.assert:
    that: errors | length == 0
    fail_msg: "{{ errors }}"
  vars:
    errors: "{{ lookup('lvs.ha_web.role', 'keepalived', heard=__keepalived_heard.results).errors }}"
