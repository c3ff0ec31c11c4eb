# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Last, so that a repository that does not work keeps nothing else from being deployed.
---
- name: Backups
  hosts: "{{ ['web', 'ha_web_former_backup'] | select('in', groups) }}"
  gather_facts: false
  tags: [backup]
  vars:
    declared: "{{ 'backup' in ha_web_topology.nodes[inventory_hostname].roles | default([]) }}"
  tasks:
    - name: Deploy or remove backups
      ansible.builtin.include_role:
        name: lvs.ha_web.backup
        tasks_from: "{{ declared | ternary('main', 'uninstall') }}"
        apply: {tags: [backup]}
      when: declared or 'ha_web_former_backup' in group_names
