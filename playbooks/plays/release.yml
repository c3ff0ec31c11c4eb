# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# deploy_back says whether it is a rollback.
---
- name: Validate the topology
  ansible.builtin.import_playbook: topology.yml
  vars:
    works_on: "{{ ha_web_topology.groups.web }}"

- name: Deploy releases
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  vars_files: [../vars/applications.yml]
  tasks:
    - name: Compare the arguments with the applications
      ansible.builtin.import_tasks: ../tasks/check_application_arguments.yml
      vars:
        rules:
          - broken: "{{ deploy_back and application is not defined and __known | length > 1 }}"
            words: "Say which of {{ __known | join(', ') }} goes back: -e application=NAME."
          - broken: "{{ __missing }}"
            words: The limit leaves out {{ __missing }}, and all web servers switch together. Run it without.

    - name: Leave out hosts in quarantine
      ansible.builtin.include_tasks: ../tasks/check_quarantine.yml
      when: inventory_hostname in ha_web_topology.quarantine

    # Else Ansible would take a server with a full disk for one that is off.
    - name: Test the disk
      lvs.ha_web.sh:
        cmd: "{{ lookup('ansible.builtin.file', '../files/check_disk.sh') }}"
      register: deploy_room
      failed_when: false

    - name: Fail if a disk is not writable
      lvs.ha_web.fail:
        msg: "{{ deploy_room.stdout | trim }}"
      any_errors_fatal: true
      when: deploy_room.rc | default(0) != 0

    - name: Claim the cluster
      ansible.builtin.import_tasks: ../tasks/claim.yml

    - name: Release the applications
      block:
        - name: Deploy each application's release
          ansible.builtin.include_role:
            name: lvs.ha_web.application
          vars:
            application_release: "{{ deploy_back | ternary('former', 'new') }}"
            application_names: "{{ __chosen }}"
      always:
        - name: Release the claim
          ansible.builtin.import_tasks: ../tasks/release_claim.yml

    - name: Warn of .htaccess files that have no effect
      ansible.builtin.include_role:
        name: lvs.ha_web.apache
        tasks_from: htaccess
      vars:
        # Nothing is installed here.
        packages_installed: {}

    - name: Wait for servers that were lost during the release
      ansible.builtin.include_tasks: ../tasks/wait_for_lost_servers.yml
      when: __missing | length > 0 and lookup('lvs.ha_web.argument', 'return_timeout') > 0

    - name: List the servers that missed the release
      ansible.builtin.debug:
        msg: >-
          NOT DONE: {{ __missing }}. {{ __when_back }}
      run_once: true
      when: __missing | length > 0 and 'ha_web_returned' not in groups

    - name: Continue with the servers that have returned
      when: "'ha_web_returned' in groups"
      block:
        # Only the play that has lost a host can forget it for good.
        - name: Clear the errors of the returned servers
          ansible.builtin.meta: clear_host_errors

        # Or they would go on with the step after the one that they have missed.
        - name: End the release
          ansible.builtin.meta: end_play

- name: Update the servers that have returned
  hosts: "{{ ['ha_web_returned'] | select('in', groups) }}"
  gather_facts: false
  vars_files: [../vars/applications.yml]
  tasks:
    - name: Wait for the boot to finish
      ansible.builtin.command: timeout 300 systemctl is-system-running --wait
      changed_when: false
      # A failed unit may be anybody's. The health checks decide.
      failed_when: false

    - name: Claim the cluster
      ansible.builtin.import_tasks: ../tasks/claim.yml

    - name: Deploy the releases that the other servers have
      ansible.builtin.include_role:
        name: lvs.ha_web.application
      vars:
        application_names: "{{ __chosen }}"

    - name: Enable the server
      ansible.builtin.include_tasks: ../tasks/enable.yml
      when: deploy_has_left

    - name: Release the claim
      ansible.builtin.import_tasks: ../tasks/release_claim.yml

- name: Verify the applications
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  vars_files: [../vars/applications.yml]
  tasks:
    - name: Check that each application answers
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: verify
      vars:
        application_names: "{{ __chosen }}"
      when: not ansible_check_mode
