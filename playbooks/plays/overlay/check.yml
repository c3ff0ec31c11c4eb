# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check the overlay
  hosts: "{{ ['ha_web_with_overlay', 'ha_web_former_overlay'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tags: [always]
  tasks:
    - name: Check that the hosts keep their addresses
      ansible.builtin.include_role:
        name: lvs.ha_web.overlay
        tasks_from: preflight
      when: inventory_hostname in ha_web_topology.nodes and 'uninstall' not in ansible_run_tags
