# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Remove the nodes and their networks
  hosts: localhost
  connection: local
  gather_facts: false
  strategy: ansible.builtin.linear
  vars:
    lab: "{{ hostvars[groups['all'] | first] }}"
    lab_nodes: "{{ groups['all'] | map('extract', hostvars, 'ansible_host') | list }}"
  tasks:
    # A module would take a second for each, also where there is none. In turn: storage goes after who has it mounted.
    - name: Remove the nodes
      ansible.builtin.command:
        cmd: xargs --max-args=1 docker rm --force --volumes
        stdin: "{{ lab_nodes | join(' ') }}"
      changed_when: removed.stdout | length > 0
      # Docker has ten seconds of patience, and the end of a node that mounts or serves NFS may take minutes.
      register: removed
      until: removed is succeeded
      retries: 25
      delay: 3

    - name: Remove the networks
      community.docker.docker_network:
        name: "{{ item }}"
        state: absent
      loop: "{{ lab.lab_networks | default([{'name': lab.lab_name}]) | map(attribute='name') }}"
