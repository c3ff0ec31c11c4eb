# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# site.yml imports it. So no tag of it is another's: --tags nginx would uninstall. And roles are included, not imported:
# the check of their arguments has the tag always, and would be part of every run of site.yml. One play, for each would
# show there.
---
- name: Validate the topology
  ansible.builtin.import_playbook: topology.yml

- name: Uninstall
  hosts: "{{ groups | lvs.ha_web.cluster_groups(retired=true) }}"
  gather_subset: ["!all", "!min", distribution, network, platform]
  any_errors_fatal: true
  vars:
    # Nothing is installed here.
    packages_installed: {}
    packages_restore_later: true
  tasks:
    - name: Check that uninstall_confirm is set
      lvs.ha_web.assert:
        that: ansible_check_mode or lookup('lvs.ha_web.argument', 'uninstall_confirm')
        fail_msg: >-
          This removes the cluster's services from {{ ansible_play_hosts_all | join(', ') }}. Nothing was changed. If
          you mean it, add -e uninstall_confirm=true; --check shows what would go.
      run_once: true

    - name: Check that no host that stays depends on these
      ansible.builtin.include_tasks: "{{ item }}"
      loop: "{{ q('ansible.builtin.fileglob', playbook_dir ~ '/../tasks/uninstall_checks/*.yml') | sort }}"
      loop_control:
        label: "{{ item | basename }}"
      when: not lookup('lvs.ha_web.argument', 'uninstall_force')

    - name: Claim the cluster
      ansible.builtin.import_tasks: ../tasks/claim.yml

    # First, so that nobody acts on what is about to go.
    - name: Remove monitoring
      ansible.builtin.include_role:
        name: lvs.ha_web.{{ item }}
        tasks_from: uninstall
      loop: [monitor, exporter]

    - name: Remove the quarantine
      ansible.builtin.include_role:
        name: lvs.ha_web.quarantine
        tasks_from: uninstall
      when: ha_web_topology.groups.database + ha_web_topology.groups.replicated_storage != []

    - name: Remove scheduled tasks, workers, backups and the release service
      ansible.builtin.include_role:
        name: lvs.ha_web.{{ item }}
        tasks_from: uninstall
      loop: [scheduler, backup, releases]
      when: inventory_hostname in ha_web_topology.groups.web + ha_web_topology.groups.retired

    - name: Remove the mail queue
      ansible.builtin.include_role:
        name: lvs.ha_web.mail
        tasks_from: uninstall

    - name: Remove the floating address' service and credentials
      ansible.builtin.include_role:
        name: lvs.ha_web.floating_address
        tasks_from: uninstall
      when: ha_web_topology.overlay.network is truthy

    # From the clients inwards, so nothing that still runs depends on what goes.
    - name: Uninstall each tier
      ansible.builtin.include_tasks: ../tasks/uninstall_tier.yml
      loop: "{{ ha_web_topology.tiers }}"
      loop_control:
        loop_var: uninstall_tier
        label: "{{ uninstall_tier.name }}"

    - name: Uninstall the overlay
      ansible.builtin.include_role:
        name: lvs.ha_web.overlay
        tasks_from: uninstall
      vars:
        packages_restore_later: false
      when: ha_web_topology.overlay.network is truthy

    - name: Release the claim
      ansible.builtin.import_tasks: ../tasks/release_claim.yml
