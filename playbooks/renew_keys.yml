# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# What it does and takes: docs/playbooks.md.
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: renew_keys}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  tags: [always]
  vars:
    works_on: "{{ ha_web_topology.nodes | list }}"
    named_nodes: "{{ lookup('lvs.ha_web.argument', 'node') }}"

- name: Renew the keys of the overlay
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  any_errors_fatal: true
  vars:
    __prepared: true
    members: "{{ ha_web_topology.overlay.hosts | list }}"
  tasks:
    - name: Check that the cluster has an overlay
      lvs.ha_web.assert:
        that: members | length > 0
        fail_msg: The cluster has no keys to renew, since ha_web_overlay is not set.
      run_once: true

    - name: Check that all hosts take part
      lvs.ha_web.assert:
        that: members is subset(ansible_play_hosts)
        fail_msg: >-
          All hosts must learn a new key, and the limit leaves some out. Nothing was changed. Choose hosts by -e node=.
      run_once: true

    - name: Leave out the hosts that take no part
      ansible.builtin.meta: end_host
      when: inventory_hostname not in members

    - name: Check the overlay
      ansible.builtin.include_role:
        name: lvs.ha_web.overlay
        tasks_from: preflight

    - name: Check the links
      ansible.builtin.include_role:
        name: lvs.ha_web.overlay
        tasks_from: check_links

    - name: Claim the cluster
      ansible.builtin.import_tasks: tasks/claim.yml

    - name: Renew the keys, one host at a time
      ansible.builtin.include_role:
        name: lvs.ha_web.overlay
        tasks_from: renew_key
      loop: "{{ lookup('lvs.ha_web.argument', 'node') or members }}"
      loop_control:
        loop_var: __overlay_renewed

    - name: Release the claim
      ansible.builtin.import_tasks: tasks/release_claim.yml
