# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Every file that has appeared on a bare node is as its package made it, or the audit compares it.
---
- name: All nodes, as the audit sees them
  hosts: all
  gather_facts: false
  vars:
    lab_roles:
      alone: [nfs, php, apache, nginx, eaccelerator]
      store: [nfs]
      lvs1: [firewall, ipvsadm, handover, keepalived]
      web1: [firewall, nginx, realserver]
    lab_said: "{{ audit_roles.values() | list }}"
  vars_files: ["vars/less/{{ inventory_hostname if inventory_hostname in ['alone', 'store'] else 'cluster' }}.yml"]
  tasks:
    - name: Audit each role
      ansible.builtin.include_tasks: ../../playbooks/tasks/audit_role.yml
      loop: "{{ lab_roles[inventory_hostname] + ['node'] }}"
      loop_control:
        loop_var: audit_role

    - name: Audit the role packages
      ansible.builtin.include_tasks: ../../playbooks/tasks/audit_role.yml
      vars:
        audit_role: packages

    - name: See that none has found anything
      ansible.builtin.assert:
        that: audit_broken is not defined and problems == []
        fail_msg: "{{ audit_broken | default(problems) | string }}"
        quiet: true
      vars:
        problems: "{{ lab_said | map(attribute='problems') | flatten }}"

    - name: Look for files that nobody knows
      ansible.builtin.script:
        cmd: unknown.py {{ known | join(' ') }}
        executable: python3
      register: lab_unknown
      changed_when: false
      failed_when: lab_unknown.rc != 0 or lab_unknown.stdout | length > 0
      vars:
        known: "{{ (lab_said | map(attribute='known') | flatten) + audit_roles.keepalived['values'] | default([]) }}"
