# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Clean up storage
  hosts: "{{ ['storage'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Remove former clients from the exports
      ansible.builtin.import_role:
        name: lvs.ha_web.nfs
        tasks_from: close
      tags: [nfs]
