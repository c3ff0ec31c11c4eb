# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Takes the cluster, or the nodes of --limit, back to what the roles found. Document roots, shared folders and what is
# in them stay. Without -e uninstall_confirm=true nothing is done.
# site.yml imports it. So no tag of it is another's: --tags nginx would uninstall. And roles are included, not imported:
# the check of their arguments has the tag always, and would be part of every run of site.yml. One play, for each would
# show there.

- name: Check the topology before any host is touched
  ansible.builtin.import_playbook: plays/topology.yml

- name: Uninstall, where it was asked for
  hosts: "{{ groups | lvs.ha_web.cluster_groups(retired=true) }}"
  gather_subset: ["!all", "!min", distribution, network, platform]
  any_errors_fatal: true
  vars:
    # Nothing is installed here.
    packages_installed: {}
    packages_restore_later: true
    uninstall_watches: "{{ group_names | intersect(['directors', 'storage']) == [] and not uninstall_serves }}"
    uninstall_serves: "{{ group_names | intersect(['web', 'ha_web_servers', 'retired']) | length > 0 }}"
  tasks:
    - name: Stop where nobody has confirmed it
      ansible.builtin.assert:
        that: ansible_check_mode or uninstall_confirm | default(false) | bool
        fail_msg: >-
          This removes the cluster's services from {{ ansible_play_hosts_all | join(', ') }}. Nothing was changed. If
          you mean it, add -e uninstall_confirm=true; --check shows what would go.
        quiet: true
      run_once: true

    # They send to it until they are told otherwise, which is work of site.yml.
    - name: Look what the directors that stay send to
      lvs.ha_web.ipvs_info:
        statistics: false
      delegate_to: "{{ item }}"
      loop: "{{ ha_web_topology.groups.directors | difference(ansible_play_hosts_all) }}"
      register: uninstall_tables
      run_once: true
      failed_when: false
      ignore_unreachable: true
      # Without it one host that cannot be reached ends the play for all.
      ignore_errors: true
      when: not uninstall_force | default(false) | bool

    - name: Stop where a director still sends to a node
      ansible.builtin.assert:
        that: item is reachable and destinations | map(attribute='address') | intersect(addresses) == []
        fail_msg: >-
          {{ item.item }} may still send requests to {{ inventory_hostname }}. Nothing was changed.
          Move {{ inventory_hostname }} from web to retired and run lvs.ha_web.site, which drains it, or uninstall the
          directors too. A director that will never be reached again is passed over with -e uninstall_force=true.
        quiet: true
      loop: "{{ uninstall_tables.results | default([]) }}"
      loop_control:
        label: "{{ item.item }}"
      when: addresses | length > 0 and inventory_hostname not in ha_web_topology.groups.directors
      vars:
        addresses: "{{ ha_web_topology.nodes[inventory_hostname].addresses | default([]) }}"
        destinations: "{{ item.services | default([]) | map(attribute='destinations') | flatten }}"

    - name: Stop where a web server that stays has its storage there
      ansible.builtin.assert:
        that: uninstall_users | length == 0
        fail_msg: >-
          {{ uninstall_users | join(', ') }} would go on with folders of {{ inventory_hostname }} mounted. Nothing was
          changed. Remove them from ha_web_shares and run lvs.ha_web.site, or uninstall these hosts too.
        quiet: true
      vars:
        uninstall_users: "{{ ha_web_topology.groups.web | difference(ansible_play_hosts_all) }}"
      when:
        - not uninstall_force | default(false) | bool
        - ha_web_topology.nodes[inventory_hostname].exports | default([]) | length > 0

    - name: Keep other runs out
      ansible.builtin.import_tasks: tasks/claim.yml

    # First, so that nobody acts on what is about to go.
    - name: Show and tell nothing any more
      ansible.builtin.include_role:
        name: lvs.ha_web.{{ item }}
        tasks_from: uninstall
      loop: [monitor, exporter]

    # All at once: clients are lost anyway, and none may take over what another has just given up.
    - name: Give up what directors do
      ansible.builtin.include_role:
        name: lvs.ha_web.{{ item }}
        tasks_from: uninstall
      loop: [keepalived, handover, ipvsadm, firewall]
      when: inventory_hostname in ha_web_topology.groups.directors

    - name: Leave directors as they were found
      ansible.builtin.include_role:
        name: lvs.ha_web.packages
        tasks_from: restore
      when: inventory_hostname in ha_web_topology.groups.directors

    # Nobody sends to them any more.
    - name: Give up what real servers do
      ansible.builtin.include_role:
        name: lvs.ha_web.{{ item }}
        tasks_from: uninstall
      loop: [realserver, eaccelerator, nginx, apache, php, nfs, firewall]
      when:
        - uninstall_serves
        - item in ['realserver', 'nfs', 'firewall'] or 'ha_web_servers' not in group_names

    - name: Leave real servers as they were found
      ansible.builtin.include_role:
        name: lvs.ha_web.packages
        tasks_from: restore
      when: uninstall_serves

    # And nobody has anything of these mounted.
    - name: Give up what storage hosts do
      ansible.builtin.include_role:
        name: lvs.ha_web.{{ item }}
        tasks_from: uninstall
      loop: [nfs, firewall]
      when: inventory_hostname in ha_web_topology.groups.storage

    - name: Leave storage hosts as they were found
      ansible.builtin.include_role:
        name: lvs.ha_web.packages
        tasks_from: restore
      when: inventory_hostname in ha_web_topology.groups.storage

    - name: Give up what hosts of the monitor alone do
      ansible.builtin.include_role:
        name: lvs.ha_web.firewall
        tasks_from: uninstall
      when: uninstall_watches

    - name: Leave hosts of the monitor alone as they were found
      ansible.builtin.include_role:
        name: lvs.ha_web.packages
        tasks_from: restore
      when: uninstall_watches

    - name: Let other runs in
      ansible.builtin.import_tasks: tasks/unclaim.yml
