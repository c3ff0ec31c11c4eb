# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: drain}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  tags: [always]
  vars:
    multiple_clusters: true
    works_on: "{{ lookup('lvs.ha_web.argument', 'node', of='drain') or [] }}"

- name: Compare the arguments with the inventory
  hosts: all
  gather_facts: false
  tasks:
    - name: Check the node names
      ansible.builtin.import_tasks: tasks/check_node_names.yml

- name: Drain servers one at a time
  hosts: "{{ lookup('lvs.ha_web.argument', 'node', of='drain') or [] }}"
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
