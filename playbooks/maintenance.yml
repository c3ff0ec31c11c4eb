# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: maintenance}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  vars:
    works_on: "{{ ha_web_topology.groups.web }}"

- name: Switch maintenance
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  vars_files: [vars/applications.yml]
  vars:
    application_names: "{{ __chosen }}"
    maintenance_on: "{{ lookup('lvs.ha_web.argument', 'state') }}"
    maintenance_file: "{{ page | default('') | lvs.ha_web.controller_path }}"
    maintenance_page: "{{ lookup('ansible.builtin.file', maintenance_file) if maintenance_file is file
      else lookup('ansible.builtin.template', 'maintenance.html.j2') }}"
  tasks:
    - name: Compare the arguments with the applications
      ansible.builtin.import_tasks: tasks/check_application_arguments.yml
      vars:
        rules:
          - broken: "{{ application is not defined and __known | length > 1 }}"
            words: "Say which of {{ __known | join(', ') }}: -e application=NAME."
          - broken: "{{ page is defined and maintenance_file is not file }}"
            words: "page: there is no file {{ maintenance_file }}. Correct the path."
          - broken: "{{ maintenance_page is search('[\\x00\\udc80-\\udcff]') }}"
            words: The page is not text in UTF-8. Save it in that encoding.
          - broken: "{{ not 0 < maintenance_page | length <= 500000 }}"
            words: The page is empty, or has more than 500,000 characters. Name another.
          - broken: "{{ __missing }}"
            words: The limit leaves out {{ __missing }}, and all web servers switch together. Run it without.

    - name: Switch maintenance on all servers
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: maintenance
      vars:
        __application_page: "{{ maintenance_page if maintenance_on else '' }}"

    - name: Show the result
      ansible.builtin.debug:
        msg: >-
          {{ __chosen | join(', ') }}: maintenance is {{ maintenance_on | ternary('on', 'off') }}.
          {{- __missing and ' NOT DONE: ' ~ __missing ~ '. ' ~ __when_back }}
      run_once: true
