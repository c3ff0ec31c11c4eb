# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: End the restore
  hosts: web
  gather_facts: false
  tasks:
    - name: Release the claim
      ansible.builtin.import_tasks: ../../tasks/release_claim.yml

    - name: Let visitors in, and show the result
      ansible.builtin.include_role:
        name: lvs.ha_web.backup
        tasks_from: end
