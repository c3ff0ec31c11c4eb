# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What happens to a cluster in its life. The lab injects each fault that the inventory's lab_faults names, measures it
# from the outside client and holds it against the topology's bounds: tests/lab/faults/. Then come the tests in the
# scenario's side_effects/, which break and repair.
---
- name: Break the cluster in every way that it must survive
  hosts: localhost
  connection: local
  gather_facts: false
  strategy: ansible.builtin.linear
  vars:
    project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') }}"
  tasks:
    - name: Inject the faults, one after the other
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - -m
          - lab.faults
          - --inventory={{ scenario }}/inventory
          - --out={{ project }}/build/faults
          - "{{ item }}"
      environment:
        PYTHONPATH: "{{ project }}/tests"
      loop: "{{ hostvars[groups['all'] | first].lab_faults | default([]) }}"
      loop_control:
        # On a cluster that has not survived, the next fault would prove nothing.
        break_when: faults.rc != 0
      changed_when: true
      register: faults

    - name: Show the measured outages
      ansible.builtin.debug:
        msg: "{{ faults.results | map(attribute='stdout') | join('\n') }}\n"
      when: faults.results | length > 0

    - name: Run the tests that break something
      ansible.builtin.include_tasks: tasks/tests.yml
      vars:
        tests: "{{ scenario }}/side_effects"
      when: (scenario ~ '/side_effects') is directory
