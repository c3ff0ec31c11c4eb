# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: rolling_update}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  tags: [always]
  vars:
    works_on: "{{ ha_web_topology.groups[lookup('lvs.ha_web.argument', 'tier')] | default([]) }}"
    named_nodes: &nodes "{{ lookup('lvs.ha_web.argument', 'node', of='rolling_update') }}"

- name: Compare the arguments with the inventory
  hosts: all
  gather_facts: false
  vars:
    tiers: "{{ ha_web_topology.tiers | selectattr('roles') | items2dict('name', 'roles') }}"
    update_nodes: *nodes
    wanted: "{{ lookup('lvs.ha_web.argument', 'tier') }}"
  tasks:
    - name: Check tier, batch and update_tasks
      lvs.ha_web.fail:
        msg: "{{ error }}"
      run_once: true
      when: error | length > 0
      vars:
        smallest: "{{ ha_web_topology.virtual_services | map(attribute='real_servers') | map('length')
          | min | default(0) }}"
        holders: "{{ ha_web_topology.groups.web | select('in', ha_web_topology.groups.database
          + ha_web_topology.groups.arbitrator + ha_web_topology.groups.replicated_storage) }}"
        size: "{{ lookup('lvs.ha_web.argument', 'batch') }}"
        error: "{{ 'tier ' ~ wanted ~ ' is unknown. Known are: ' ~ tiers | join(', ') ~ '.' if wanted not in tiers
          else 'tier ' ~ wanted ~ ' has no host in this inventory.'
          if not ha_web_topology.groups[wanted] and (wanted != 'web' or not ha_web_topology.virtual_services)
          else 'batch ' ~ size ~ ' would take all ' ~ smallest ~ ' servers of a service out at once. Make it smaller.'
          if wanted == 'web' and size >= smallest
          else 'batch ' ~ size ~ ' could take two of ' ~ holders | join(', ') ~ ', which hold data. Remove it.'
          if wanted == 'web' and size > 1 and holders | length > 1
          else update_tasks ~ ' does not exist. Give the path of a file of tasks.'
          if update_tasks is defined and update_tasks | lvs.ha_web.controller_path is not file else '' }}"

    - name: Look up the roles of the tier
      ansible.builtin.set_fact:
        __update_roles: "{{ tiers[wanted] }}"

    - name: Group the hosts to update
      ansible.builtin.group_by:
        key: ha_web_update_{{ 'routers' if 'keepalived' in __update_roles
          else 'database' if wanted == 'database' else 'servers' }}
      changed_when: false
      when: inventory_hostname in (update_nodes or ha_web_topology.groups[wanted])

- name: Order the members of the database
  hosts: "{{ ['ha_web_update_database'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Read the state of all members
      ansible.builtin.include_role:
        name: lvs.ha_web.mariadb
        tasks_from: inspect

    - name: Order the members, the writer last
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [ha_web_update_servers]
      loop: "{{ __mariadb_plan.order | select('in', ansible_play_hosts) }}"
      changed_when: false

- name: Update servers in batches
  hosts: "{{ ['ha_web_update_servers'] | select('in', groups) }}"
  gather_subset: ["!all", "!min", distribution, network, platform]
  serial: "{{ lookup('lvs.ha_web.argument', 'batch') if lookup('lvs.ha_web.argument', 'tier') == 'web' else 1 }}"
  any_errors_fatal: true
  tasks:
    - name: Claim the cluster
      ansible.builtin.import_tasks: tasks/claim.yml

    - name: Check that no application's user would change
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: check_users
      when: ha_web_topology.applications | length > 0 and inventory_hostname in ha_web_topology.groups.web

    - name: Check that the cluster's data can do without the host
      ansible.builtin.include_tasks: tasks/check_redundancy.yml

    - name: Drain the server
      ansible.builtin.include_tasks: tasks/drain.yml
      vars:
        drain_state: updating
      when: &pooled "'realserver' in __update_roles"

    - name: Update the host
      ansible.builtin.include_tasks: tasks/update.yml

    # A server that an operator has drained stays drained.
    - name: Enable the server
      ansible.builtin.include_tasks: tasks/enable.yml
      when:
        - *pooled
        - not drain_was_drained

    - name: Show the result
      ansible.builtin.debug:
        msg: "{{ report | lvs.ha_web.readable }}"
      vars:
        report: |
          {{ drain_report }}
          {{ restore_report | default(inventory_hostname ~ '  stays drained, as it was before') }}
      when: *pooled

- name: Order the directors
  hosts: "{{ ['ha_web_update_routers'] | select('in', groups) }}"
  gather_subset: ["!all", "!min", distribution, network, platform]
  tasks:
    - name: Order the directors, VIP holders last
      ansible.builtin.import_tasks: tasks/order_by_vips.yml

- name: Update directors one at a time, the master last
  hosts: "{{ ['ha_web_backups_first'] | select('in', groups) }}"
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Claim the cluster
      ansible.builtin.import_tasks: tasks/claim.yml

    - name: Check that the cluster's data can do without the host
      ansible.builtin.include_tasks: tasks/check_redundancy.yml

    - name: Put the director on standby
      ansible.builtin.include_role:
        name: lvs.ha_web.keepalived
        tasks_from: standby
      vars:
        keepalived_standby: true

    - name: Update the host
      ansible.builtin.include_tasks: tasks/update.yml

    - name: Verify keepalived
      ansible.builtin.include_role:
        name: lvs.ha_web.keepalived
        tasks_from: verify

    - name: End the director's standby
      ansible.builtin.include_role:
        name: lvs.ha_web.keepalived
        tasks_from: standby
      vars:
        keepalived_standby: false

- name: Release the claim
  hosts: "{{ ['ha_web_update_servers', 'ha_web_update_routers'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Release the claim
      ansible.builtin.import_tasks: tasks/release_claim.yml
