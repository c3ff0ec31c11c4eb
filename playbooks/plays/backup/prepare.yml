# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Validate the topology
  ansible.builtin.import_playbook: ../topology.yml
  vars:
    works_on: "{{ ha_web_topology.groups.web }}"

- name: Compare the arguments with the inventory
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check what is asked for
      lvs.ha_web.assert:
        that: not errors
        fail_msg: "{{ errors }}"
      run_once: true
      vars:
        errors: "{{ lookup('lvs.ha_web.role', 'backup', of_playbook=true).errors }}"

# Hosts that cannot be reached are left out of all later plays.
- name: Install restic
  hosts: web
  gather_subset: ["!all", "!min", distribution]
  tasks:
    - name: Install restic
      ansible.builtin.include_role:
        name: lvs.ha_web.backup
        tasks_from: install
