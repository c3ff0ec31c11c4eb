# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Last, so that a repository that does not work keeps nothing else from being deployed.
---
- name: Backups
  hosts: "{{ ['ha_web_with_backup', 'ha_web_former_backup'] | select('in', groups) }}"
  gather_facts: false
  tags: &tags [backup]
  tasks:
    - name: Deploy backups
      ansible.builtin.include_role:
        name: lvs.ha_web.backup
        apply: {tags: *tags}
      when: "'ha_web_with_backup' in group_names"

    - name: Remove backups
      ansible.builtin.include_role:
        name: lvs.ha_web.backup
        tasks_from: uninstall
        apply: {tags: *tags}
      when: "'ha_web_former_backup' in group_names"
