# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The data is back before an application could install itself, or a visitor see it empty.
---
- name: Find the backup
  hosts: web
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that there is a backup of the whole site
      ansible.builtin.include_role:
        name: lvs.ha_web.backup
        tasks_from: find

# Check mode ends with that: what follows depends on a database and shares that it would not create.
- name: Restore the site
  ansible.builtin.import_playbook: "{{ '../check_roles.yml' if ansible_check_mode else 'rebuild.yml' }}"
