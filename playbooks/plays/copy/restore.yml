# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Before any of the original's data is there.
---
- name: Tell the hosts whether they become a copy
  hosts: "{{ groups | lvs.ha_web.cluster_groups if restore_site | default(false) | bool else [] }}"
  gather_facts: false
  any_errors_fatal: true
  vars_files: [../../vars/copy.yml]
  tasks:
    - name: Mark the host as one of a copy, or remove that mark
      lvs.ha_web.ensure:
        steps:
          - copy: {content: "{{ mark | to_json(sort_keys=true) }}", dest: "{{ __copy_mark }}", mode: "0644"}
        present: "{{ mark is truthy }}"
      vars:
        mark: "{{ hostvars[ha_web_topology.groups.web[0]]['__backup_plan']['mark'] }}"
