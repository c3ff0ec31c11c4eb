# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Has the web servers forget the cached pages of applications: docs/page-cache.md.
#   application  names, with commas between them; all by default
---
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
    - name: Check the arguments
      ansible.builtin.import_tasks: tasks/check_application_arguments.yml
      vars:
        rules: []

    - name: Clear the page cache
      lvs.ha_web.live_release:
        operation: clear_cache
        applications: "{{ lookup('lvs.ha_web.role', 'application').chosen }}"
