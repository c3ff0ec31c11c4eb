# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Takes real servers out of the pool until restore.yml puts them back: ansible-playbook lvs.ha_web.drain -e node=web2
# They get no new connection and finish those that they have; reloads, restarts and failovers do not change that.
---
- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  tags: [always]
  vars:
    multiple_clusters: true
    works_on: "{{ node | default('') | split(',') | map('trim') }}"

- name: Check the arguments
  hosts: all
  gather_facts: false
  tasks:
    - name: Check the node names
      ansible.builtin.import_tasks: tasks/check_node_names.yml

- name: Drain servers one at a time
  hosts: "{{ node | default('nobody') }}"
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  # Modules are unpacked in memory, so a full disk does not stop them.
  environment: {TMPDIR: /dev/shm}
  tasks:
    - name: Drain the server
      ansible.builtin.import_tasks: tasks/drain.yml

    - name: Show the result
      ansible.builtin.debug:
        msg: "{{ drain_report }}"
