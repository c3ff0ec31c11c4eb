# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: clear_cache}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  vars:
    works_on: "{{ ha_web_topology.groups.web }}"

- name: Clear the page cache
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  vars_files: [vars/applications.yml]
  vars:
    application_names: "{{ __chosen }}"
  tasks:
    - name: Compare the arguments with the applications
      ansible.builtin.import_tasks: tasks/check_application_arguments.yml
      vars:
        rules: []

    - name: Clear the page cache
      lvs.ha_web.live_release:
        operation: clear_cache
        applications: "{{ lookup('lvs.ha_web.role', 'application').chosen }}"
