# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Floating address
  hosts: "{{ ['ha_web_with_floating_address'] | select('in', groups) }}"
  gather_facts: false
  tags: [floating_address]
  tasks:
    - name: Deploy the floating address
      ansible.builtin.include_role:
        name: lvs.ha_web.floating_address
