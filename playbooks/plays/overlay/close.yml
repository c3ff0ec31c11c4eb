# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# It has no tag: only a run of all roles has taken the hosts out of database and storage.
- name: Remove former hosts from the overlay
  hosts: "{{ ['ha_web_with_overlay', 'ha_web_former_overlay'] | select('in', groups) }}"
  gather_facts: false
  vars:
    whole_run: "{{ ha_web_topology.overlay.hosts is subset(ansible_play_hosts_all + ha_web_unreachable) }}"
  tasks:
    - name: Remove former peers
      ansible.builtin.include_role:
        name: lvs.ha_web.overlay
        tasks_from: close
      when: whole_run and 'ha_web_with_overlay' in group_names

    - name: Remove the overlay and the command ha-web from retired hosts
      ansible.builtin.include_role:
        name: lvs.ha_web.{{ item }}
        tasks_from: uninstall
      loop: [overlay, node]
      when: whole_run and 'ha_web_former_overlay' in group_names
