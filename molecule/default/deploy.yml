# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Deploy the cluster by stock Ansible
  hosts: localhost
  connection: local
  gather_facts: false
  strategy: ansible.builtin.linear
  vars:
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') }}"
  tasks:
    - name: Run the test that does it
      ansible.builtin.import_tasks: ../shared/tasks/tests.yml
      vars:
        tests: "{{ scenario }}/test_deployment.py"
