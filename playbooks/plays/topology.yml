# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Every playbook that works on a cluster imports it.
#   works_on           hosts of which the playbook needs one at least
#   named_nodes        those of them that the operator has named
#   multiple_clusters  whether it can work on several clusters in one run
# The role is included, not imported: the check of its arguments has the tag always, and would be part of every run of
# site.yml, which also imports uninstall.yml.
---
- name: Validate the topology
  hosts: "{{ groups | lvs.ha_web.all_hosts(ansible_inventory_sources) }}"
  gather_facts: false
  tasks:
    - name: Read and validate the inventory
      ansible.builtin.include_role:
        name: lvs.ha_web.validate
        apply: {tags: [always]}

    # Else all further plays would be skipped, and the run end well.
    - name: Check that the limit includes a host to work on
      lvs.ha_web.assert:
        that: works_on | intersect(ansible_play_hosts_all) | length > 0
        fail_msg: >-
          --limit {{ ansible_limit }} leaves out {{ works_on | join(', ') }}, and there is nothing else to do. Nothing
          was changed. Run it without the limit.
      run_once: true
      when: ansible_limit is defined and works_on | default([]) | intersect(groups['all']) | length > 0

    - name: Check the node names
      lvs.ha_web.assert:
        that: named_nodes is subset(possible)
        fail_msg: >-
          node names {{ named_nodes | difference(possible) | join(', ') }}, and this run can work only on
          {{ possible | join(', ') or 'no host' }}. Nothing was changed. Name one of those.
      run_once: true
      when: named_nodes | default(none) is truthy
      vars:
        possible: "{{ works_on | select('in', ansible_play_hosts_all) }}"

    - name: Check that the run has only one cluster
      lvs.ha_web.assert:
        that: clusters | length == 1
        fail_msg: >-
          This playbook works on one cluster, and the run has {{ clusters | join(' and ') }}. Nothing was changed. Add
          --limit with the group that has the hosts of one.
      run_once: true
      when: ha_web_topology.cluster | length > 0 and not multiple_clusters | default(false)
      vars:
        clusters: "{{ ansible_play_hosts | map('extract', hostvars, ['ha_web_topology', 'cluster']) | unique }}"

    - name: Group the tiers that are not groups of the inventory
      ansible.builtin.group_by:
        key: "{{ item.group }}"
      loop: "{{ ha_web_topology.tiers | selectattr('group', 'match', 'ha_web_')
        | selectattr('name', 'in', ha_web_topology.nodes[inventory_hostname].tiers | default([])) }}"
      loop_control:
        label: "{{ item.name }}"
      changed_when: false
