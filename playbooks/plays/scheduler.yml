# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# When the web servers have their new users and folders, and before the old ones go.
---
- name: Scheduled tasks and workers
  hosts: "{{ ['ha_web_with_scheduler', 'ha_web_former_scheduler'] | select('in', groups) }}"
  gather_facts: false
  tags: &tags [scheduler, application, backup]
  tasks:
    - name: Deploy the scheduler
      ansible.builtin.include_role:
        name: lvs.ha_web.scheduler
        apply: {tags: *tags}
      when: "'ha_web_with_scheduler' in group_names"

    - name: Remove the scheduler
      ansible.builtin.include_role:
        name: lvs.ha_web.scheduler
        tasks_from: uninstall
        apply: {tags: *tags}
      when: "'ha_web_former_scheduler' in group_names"
