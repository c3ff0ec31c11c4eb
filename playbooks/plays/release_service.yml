# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Release service
  hosts: "{{ ['ha_web_with_releases', 'ha_web_former_releases'] | select('in', groups) }}"
  gather_facts: false
  tags: &tags [releases, application]
  tasks:
    - name: Deploy the release service
      ansible.builtin.include_role:
        name: lvs.ha_web.releases
        apply: {tags: *tags}
      when: "'ha_web_with_releases' in group_names"

    - name: Remove the release service
      ansible.builtin.include_role:
        name: lvs.ha_web.releases
        tasks_from: uninstall
        apply: {tags: *tags}
      when: "'ha_web_former_releases' in group_names"
