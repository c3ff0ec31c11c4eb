# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: releases}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  vars:
    works_on: "{{ ha_web_topology.groups.web }}"

- name: List releases
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  vars_files: [vars/applications.yml]
  vars:
    application_names: "{{ __chosen }}"
  tasks:
    - name: Compare the arguments with the applications
      ansible.builtin.import_tasks: tasks/check_application_arguments.yml
      vars:
        rules:
          - broken: "{{ fetch_into is defined and __chosen | length > 1 }}"
            words: "Say which of {{ __known | join(', ') }} to fetch: -e application=NAME."

    - name: List each application's releases
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: list
      vars:
        __application_fetch_into: "{{ fetch_into | lvs.ha_web.controller_path if fetch_into is defined else '' }}"
