# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Quarantine
  hosts: "{{ ['ha_web_with_quarantine'] | select('in', groups) }}"
  gather_facts: false
  tags: [quarantine]
  tasks:
    - name: Deploy the quarantine
      ansible.builtin.include_role:
        name: lvs.ha_web.quarantine
        apply: {tags: [quarantine]}
