# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Groups that may be missing stand in expressions: as patterns they would warn in every run.
---
# A host that fails here, or is unreachable, is left out of all later plays. The others are deployed.
- name: Check all nodes
  hosts: "{{ groups | lvs.ha_web.cluster_groups(retired=true) }}"
  gather_facts: false
  tasks:
    - name: Look for hosts in quarantine
      ansible.builtin.include_tasks:
        file: ../tasks/check_quarantine.yml
        apply: {tags: [always]}
      vars:
        updates_all: "{{ 'all' in ansible_run_tags and not ansible_skip_tags }}"
      tags: [always]
      when: ha_web_topology.groups.database + ha_web_topology.groups.replicated_storage != []
        and 'uninstall' not in ansible_run_tags

    # A module would need disk space itself.
    - name: Check that the host answers, and that its disk is writable
      lvs.ha_web.sh:
        cmd: "{{ lookup('ansible.builtin.file', '../files/check_disk.sh') }}"
      register: ha_web_reached
      # The next task fails, and prints the error once.
      failed_when: false
      tags: [always]

    - name: Leave out a host that cannot be changed
      lvs.ha_web.assert:
        that: ha_web_reached.rc | default(1) == 0
        fail_msg: "{{ inventory_hostname }}: {{ ha_web_reached.stdout | default(ha_web_reached.msg) }}"
      tags: [always]

    - name: Gather facts
      ansible.builtin.setup:
        gather_subset: ["!all", "!min", distribution, network, platform]
      tags: [always]

    - name: Check the distribution, and prepare package installation
      ansible.builtin.include_role:
        name: lvs.ha_web.packages
        tasks_from: install
        apply: {tags: [always]}
      tags: [always]
      when: inventory_hostname in ha_web_topology.groups.all and 'uninstall' not in ansible_run_tags

    - name: Check the applications' users
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: check_users
        apply: {tags: &users [application, keepalived, php, apache, eaccelerator, nfs, glusterfs]}
      vars:
        __application_closes_later: true
      tags: *users
      when: ha_web_applications | default([], true) | length > 0 and inventory_hostname in ha_web_topology.groups.web

    - name: Check that missing releases can be deployed
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: preflight
        apply: {tags: [application, keepalived]}
      tags: [application, keepalived]
      when:
        - ha_web_applications | default([], true) | length > 0 and inventory_hostname in ha_web_topology.groups.web
        - __releases_come_from_backup is not defined

- name: Check directors
  hosts: directors
  gather_facts: false
  any_errors_fatal: true
  tags: [always]
  vars:
    direct: "{{ ha_web_topology.virtual_services | selectattr('forwarding', 'eq', 'dr') | map(attribute='real_servers')
      | flatten | map(attribute='address') | unique if not ha_web_topology.overlay.network else [] }}"
  tasks:
    - name: Look up the routes to real servers
      lvs.ha_web.sh:
        cmd: |
          for server in {{ direct | join(' ') }}; do
            case $(ip route get "$server") in *' via '*) echo "$server" ;; esac
          done
      register: ha_web_routed

    - name: Check that direct routing reaches all real servers
      lvs.ha_web.assert:
        that: ha_web_routed.stdout | length == 0
        fail_msg: >-
          {{ inventory_hostname }} reaches {{ ha_web_routed.stdout_lines | join(', ') }} through a router, which direct
          routing cannot cross. Nothing was changed. Set forwarding: tun or nat for their services, or ha_web_address to
          addresses in the directors' own network. For rented hosts, set ha_web_overlay: true in place of the VIPs.

    - name: Read the current IPVS table
      lvs.ha_web.ipvs_info:
        statistics: false
      register: ha_web_balanced
      # Before the first run there is no table.
      failed_when: false

- name: Check VRIDs
  hosts: "{{ ['directors', 'ha_web_routers'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Listen for foreign virtual routers
      ansible.builtin.import_role:
        name: lvs.ha_web.keepalived
        tasks_from: check_vrids
      tags: [keepalived]

# All later plays may change something.
- name: Claim the cluster
  hosts: "{{ groups | lvs.ha_web.cluster_groups(retired=true) }}"
  gather_facts: false
  tags: [always]
  tasks:
    # Each further attempt would wait for its timeout, and fail with a screen of its own.
    - name: Note the hosts that do not answer
      ansible.builtin.set_fact:
        ha_web_unreachable: "{{ ansible_play_hosts_all | map('extract', hostvars)
          | selectattr('ha_web_reached.unreachable', 'defined') | map(attribute='inventory_hostname') }}"
      run_once: true

    - name: Claim the cluster
      ansible.builtin.import_tasks: ../tasks/claim.yml

    - name: Note the directors outside the limit that do not answer
      ansible.builtin.set_fact:
        ha_web_unreachable: "{{ ha_web_unreachable + ha_web_claim.results | default([])
          | selectattr('unreachable', 'defined') | map(attribute='item') }}"
      run_once: true
