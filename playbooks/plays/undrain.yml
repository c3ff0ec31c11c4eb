# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Validate the topology
  ansible.builtin.import_playbook: topology.yml
  tags: [always]
  vars:
    multiple_clusters: true
    works_on: "{{ lookup('lvs.ha_web.argument', 'node', of='undrain') or [] }}"

- name: Compare the arguments with the inventory
  hosts: all
  gather_facts: false
  tasks:
    - name: Check the node names
      ansible.builtin.import_tasks: ../tasks/check_node_names.yml

- name: Undrain servers one at a time
  hosts: "{{ lookup('lvs.ha_web.argument', 'node', of='undrain') or [] }}"
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  # Modules are unpacked in memory, so a full disk does not stop them.
  environment: {TMPDIR: /dev/shm}
  tasks:
    - name: Enable the server
      ansible.builtin.import_tasks: ../tasks/enable.yml

    - name: Show the result
      ansible.builtin.debug:
        msg: "{{ restore_report }}"
