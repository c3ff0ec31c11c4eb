# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Without a request lost, where another director goes on.
- name: Hand the VIPs over to the remaining directors
  ansible.builtin.include_tasks: hand_over_vips.yml
  vars:
    __keepalived_peers: "{{ __keepalived_staying }}"
  when: __keepalived_director and __keepalived_staying | length > 0

- name: Uninstall keepalived
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: uninstall
  vars:
    packages_leaves: "{{ __keepalived_role | lvs.ha_web.footprint(__keepalived_steps) }}"
