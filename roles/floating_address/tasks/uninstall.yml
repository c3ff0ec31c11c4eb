# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Hand the floating address over to a director that stays
  ansible.builtin.include_tasks: wait.yml
  vars:
    __floating_address_action: leave
  when: ha_web_topology.overlay.voters is not subset(ansible_play_hosts_all) and not ansible_check_mode
    and not uninstall_force | default(false) | bool

- name: Uninstall the role floating_address
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: uninstall
  vars:
    packages_leaves: "{{ __floating_address_role | lvs.ha_web.footprint(__floating_address_steps) }}"
