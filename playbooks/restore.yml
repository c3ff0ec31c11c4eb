# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Puts real servers back that drain.yml has taken out, when they pass their health checks:
#   ansible-playbook lvs.ha_web.restore -e node=web2
# With -e weight=3 a server gets that weight in place of the declared one, until the next restore.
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

- name: Restore servers one at a time
  hosts: "{{ node | default('nobody') }}"
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  # Modules are unpacked in memory, so a full disk does not stop them.
  environment: {TMPDIR: /dev/shm}
  tasks:
    - name: Enable the server
      ansible.builtin.import_tasks: tasks/enable.yml

    - name: Show the result
      ansible.builtin.debug:
        msg: "{{ restore_report }}"
