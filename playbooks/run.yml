# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: run}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  vars:
    works_on: "{{ ha_web_topology.groups.web }}"
    named_nodes: &nodes "{{ lookup('lvs.ha_web.argument', 'node', of='run') }}"

- name: Run a command as an application
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  vars_files: [vars/applications.yml]
  vars:
    application_names: "{{ __chosen }}"
    run_installs: "{{ lookup('lvs.ha_web.argument', 'install') }}"
    run_nodes: *nodes
    run_line: "{{ lookup('lvs.ha_web.argument', 'command') or '' }}"
  tasks:
    - name: Compare the arguments with the applications
      ansible.builtin.import_tasks: tasks/check_application_arguments.yml
      vars:
        rules:
          - broken: "{{ __chosen | length > 1 }}"
            words: "Name one of {{ __known | join(', ') }}: -e application=NAME."
          - broken: "{{ run_installs == (run_line != '') }}"
            words: Give either a command, as in -e "command='php artisan about'", or -e install=true.

    - name: Leave out hosts in quarantine
      ansible.builtin.include_tasks: tasks/check_quarantine.yml
      when: inventory_hostname in ha_web_topology.quarantine

    - name: Run the command
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: run
      vars:
        __application_run:
          operation: "{{ run_installs | ternary('install', 'run') }}"
          command: "{{ run_line }}"
          timeout: "{{ lookup('lvs.ha_web.argument', 'command_timeout') or 0 }}"
          servers: "{{ run_nodes or ha_web_topology.groups.web }}"
          everywhere: "{{ (run_nodes is truthy or lookup('lvs.ha_web.argument', 'servers') == 'all')
            and not run_installs }}"
