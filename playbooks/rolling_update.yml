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
        error: "{{ 'tier ' ~ wanted ~ ' is unknown. Known are: ' ~ tiers | join(', ') ~ ', all.'
          if wanted not in tiers and wanted != 'all'
          else 'tier ' ~ wanted ~ ' has no host in this inventory.'
          if not ha_web_topology.groups[wanted] and (wanted != 'web' or not ha_web_topology.virtual_services)
          else 'update_debian changes all that a host does. Add -e tier=all.'
          if wanted != 'all' and lookup('lvs.ha_web.argument', 'update_debian')
          else 'batch ' ~ size ~ ' would take all ' ~ smallest ~ ' servers of a service out at once. Make it smaller.'
          if wanted == 'web' and size >= smallest
          else 'batch ' ~ size ~ ' could take two of ' ~ holders | join(', ') ~ ', which hold data. Remove it.'
          if wanted == 'web' and size > 1 and holders | length > 1
          else update_tasks ~ ' does not exist. Give the path of a file of tasks.'
          if update_tasks is defined and update_tasks | lvs.ha_web.controller_path is not file else '' }}"

    - name: Look up the roles to apply
      ansible.builtin.set_fact:
        __update_roles: "{{ tiers | lvs.ha_web.update_roles(wanted, ha_web_topology.nodes.get(inventory_hostname)) }}"

    - name: Group the hosts to update
      ansible.builtin.group_by:
        key: ha_web_update
      changed_when: false
      when: inventory_hostname in (update_nodes or ha_web_topology.groups[wanted])

- name: Prepare the next Debian
  hosts: "{{ ['ha_web_update'] | select('in', groups) if lookup('lvs.ha_web.argument', 'update_debian') else [] }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Prepare the next Debian
      ansible.builtin.import_tasks: tasks/next_debian/prepare.yml

- name: Find the holders of VIPs
  hosts: "{{ ['ha_web_update'] | select('in', groups) }}"
  gather_facts: false
  # An update of all hosts does not begin while one is away.
  any_errors_fatal: "{{ lookup('lvs.ha_web.argument', 'tier') == 'all' }}"
  tasks:
    - name: Find the holders of VIPs
      ansible.builtin.include_tasks: tasks/vips_held.yml
      when: "'keepalived' in __update_roles or lookup('lvs.ha_web.argument', 'tier') == 'all'"

    - name: Group the members of the database
      ansible.builtin.group_by:
        key: ha_web_update_database
      changed_when: false
      when: "'mariadb' in __update_roles"

- name: Find the database's writer
  hosts: "{{ ['ha_web_update_database'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Read the state of all members
      ansible.builtin.include_role:
        name: lvs.ha_web.mariadb
        tasks_from: inspect

- name: Order the hosts
  hosts: "{{ ['ha_web_update'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Order the hosts, holders of VIPs and the writer last
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [ha_web_update_in_turn]
      loop: "{{ ansible_play_hosts | map('extract', hostvars)
        | lvs.ha_web.update_order(lookup('lvs.ha_web.argument', 'tier'), ha_web_topology.single_points) }}"
      changed_when: false

- name: Update the hosts in turn
  hosts: "{{ ['ha_web_update_in_turn'] | select('in', groups) }}"
  gather_subset: ["!all", "!min", distribution, network, platform]
  serial: "{{ lookup('lvs.ha_web.argument', 'batch') if lookup('lvs.ha_web.argument', 'tier') == 'web' else 1 }}"
  any_errors_fatal: true
  vars:
    # Where all hosts are asked for, so are those that nobody can stand in for.
    __update_whole: "{{ lookup('lvs.ha_web.argument', 'tier') == 'all' }}"
    __update_pools: "{{ ha_web_topology.virtual_services | map(attribute='real_servers')
      | map('map', attribute='name') | map('list') | select('contains', inventory_hostname) }}"
    __update_drains: "{{ 'realserver' in __update_roles
      and not (__update_whole and [inventory_hostname] in __update_pools) }}"
    __update_yields: "{{ 'keepalived' in __update_roles
      and not (__update_whole and ha_web_topology.groups.directors == [inventory_hostname]) }}"
    # An earlier run has taken it out, and half of its programs may not work.
    __update_is_out: "{{ __next_debian | default('') == 'stopped' }}"
  tasks:
    - name: Claim the cluster
      ansible.builtin.import_tasks: tasks/claim.yml

    - name: Check that no application's user would change
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: check_users
      when: ha_web_topology.applications | length > 0 and inventory_hostname in ha_web_topology.groups.web
        and lookup('lvs.ha_web.argument', 'tier') not in ['directors', 'routers']

    - name: Check that the cluster's data can do without the host
      ansible.builtin.include_tasks: tasks/check_redundancy.yml
      vars:
        # With the next Debian it can join the others again.
        __mariadb_for_good: "{{ __next_debian is defined }}"
      when: not __update_is_out

    - name: Drain the server
      ansible.builtin.include_tasks: tasks/drain.yml
      vars:
        drain_state: "{{ 'drained' if __next_debian is defined else 'updating' }}"
      when: __update_drains and not __update_is_out

    - name: Put the director on standby
      ansible.builtin.include_role:
        name: lvs.ha_web.keepalived
        tasks_from: standby
      vars:
        keepalived_standby: true
      when: __update_yields and not __update_is_out

    - name: Update the host
      ansible.builtin.include_tasks: tasks/update.yml

    - name: Verify keepalived
      ansible.builtin.include_role:
        name: lvs.ha_web.keepalived
        tasks_from: verify
      when: "'keepalived' in __update_roles"

    # A server that an operator has drained stays drained.
    - name: Enable the server
      ansible.builtin.include_tasks: tasks/enable.yml
      when: __update_drains and not drain_was_drained

    - name: End the director's standby
      ansible.builtin.include_role:
        name: lvs.ha_web.keepalived
        tasks_from: standby
      vars:
        keepalived_standby: false
      when: __update_yields

    - name: End the upgrade to the next Debian
      lvs.ha_web.sh:
        cmd: /usr/local/bin/ha-web next-debian finish
      changed_when: true
      when: __next_debian is defined and not ansible_check_mode

    # The check of its updates would come within the hour.
    - name: Refresh the findings of updates, and end a stop of the weekly one
      lvs.ha_web.sh:
        cmd: test ! -e /var/lib/ha-web/updates/state.json || /usr/local/bin/ha-web updates resume
      when: (lookup('lvs.ha_web.argument', 'update_all') or __next_debian is defined) and not ansible_check_mode

    - name: Show the result
      ansible.builtin.debug:
        msg: "{{ report | lvs.ha_web.readable }}"
      vars:
        report: |
          {{ drain_report | default('') }}
          {{ restore_report | default(inventory_hostname ~ '  stays drained, as it was before') }}
      when: __update_drains

- name: Release the claim
  hosts: "{{ ['ha_web_update'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Release the claim
      ansible.builtin.import_tasks: tasks/release_claim.yml
