# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Runs a command in an application's live release, as the user of its PHP: docs/applications.md.
#   application      its name
#   command          for the shell
#   install          true runs the application's own command install instead
#   servers          one, the default, or all; --limit says which
#   command_timeout  seconds; once_timeout by default
---
- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  vars:
    works_on: "{{ ha_web_topology.groups.web }}"

- name: Run a command as an application
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  vars_files: [vars/applications.yml]
  vars:
    application_names: "{{ __chosen }}"
    run_installs: "{{ install | default(false) | string | lower in ('true', 'yes') }}"
    run_servers: "{{ servers | default('one') | string | lower }}"
  tasks:
    - name: Check the arguments
      ansible.builtin.import_tasks: tasks/check_application_arguments.yml
      vars:
        rules:
          - broken: "{{ __chosen | length > 1 }}"
            words: "Name one of {{ __known | join(', ') }}: -e application=NAME."
          - broken: "{{ run_installs == (command | default('') is string and command | default('') | trim != '') }}"
            words: Give either a command, as in -e "command='php artisan about'", or -e install=true.
          - broken: "{{ run_servers not in ('one', 'all') }}"
            words: servers is neither one nor all. To choose servers, use --limit.
          - broken: "{{ command_timeout is defined and command_timeout | int(0) < 1 }}"
            words: command_timeout is not a number of seconds. Write, for example, -e command_timeout=3600.

    - name: Run the command
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: run
      vars:
        __application_run:
          operation: "{{ run_installs | ternary('install', 'run') }}"
          command: "{{ command | default('') }}"
          timeout: "{{ command_timeout | default(0) }}"
          everywhere: "{{ run_servers == 'all' and not run_installs }}"
