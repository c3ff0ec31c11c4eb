# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# What it does and takes: docs/playbooks.md.
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: renew_secrets}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  vars:
    works_on: "{{ ha_web_topology.groups.web }}"

- name: Look for web servers that cannot take part
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  vars_files: [vars/applications.yml]
  tasks:
    - name: Compare the arguments with the applications
      ansible.builtin.import_tasks: tasks/check_application_arguments.yml
      vars:
        rules: []
      when: application is defined

    - name: Look for hosts in quarantine
      ansible.builtin.import_tasks: tasks/check_quarantine.yml

    - name: Test the disk
      lvs.ha_web.sh:
        cmd: "{{ lookup('ansible.builtin.file', 'files/check_disk.sh') }}"

    - name: Check that all web servers take part
      lvs.ha_web.assert:
        that: not __missing
        fail_msg: >-
          All web servers must get the new secrets, and {{ __missing }} cannot, or the limit leaves it out. Nothing was
          changed. Bring it back, or take it out of the inventory and run lvs.ha_web.site.
      run_once: true
      any_errors_fatal: true

# Until the step shut_out the database accepts the former passwords too, so the site serves wherever a run ends.
- name: Renew the secrets
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  vars:
    __prepared: true
    members: "{{ ha_web_topology.database.members | list }}"
    own_roles: "{{ ha_web_topology.nodes[inventory_hostname].roles }}"
  tasks:
    - name: Read the state of the database's members
      lvs.ha_web.galera_info:
        host: "{{ item }}"
      delegate_to: "{{ item }}"
      loop: "{{ members }}"
      register: renewal_members
      ignore_unreachable: true
      # The next task names them.
      ignore_errors: true
      run_once: true

    - name: Check that all members serve
      lvs.ha_web.assert:
        that: away | length == 0
        fail_msg: >-
          All members of the database must shut the former passwords out, and {{ away | join(', ') }} does not serve.
          Nothing was changed. Bring it back, or take it out of the inventory and run lvs.ha_web.site.
      run_once: true
      vars:
        away: "{{ members | difference(renewal_members.results | default([]) | selectattr('serving', 'defined')
          | selectattr('serving') | map(attribute='item')) }}"

    - name: Read the installed packages
      ansible.builtin.include_role:
        name: lvs.ha_web.packages
        tasks_from: install

    - name: Check PHP's pools
      ansible.builtin.include_role:
        name: lvs.ha_web.php
        tasks_from: preflight

    - name: Load the database's secrets
      ansible.builtin.include_role:
        name: lvs.ha_web.mariadb
        tasks_from: secrets
      vars:
        __mariadb_askers: "{{ ha_web_topology.groups.web }}"
      when: members | length > 0

    - name: Choose what to renew
      ansible.builtin.set_fact:
        renewal: "{{ lookup('lvs.ha_web.role', 'application', php=__php_config,
          renews=lookup('lvs.ha_web.argument', 'application') if application is defined else []) }}"
      run_once: true
      no_log: true

    - name: Check the applications
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: check_renewal
      vars:
        application_names: "{{ renewal.written }}"
      when: renewal.written | length > 0

    - name: Renew the secrets
      when: not ansible_check_mode
      block:
        - name: Claim the cluster
          ansible.builtin.import_tasks: tasks/claim.yml

        - name: Install the command ha-web
          ansible.builtin.import_role:
            name: lvs.ha_web.node
            tasks_from: install

        - name: Say what to do if the run stops
          ansible.builtin.debug:
            msg: If this run stops before its summary, former secrets may still be valid. Run it again.
          run_once: true

        - name: Accept new passwords beside the former ones
          ansible.builtin.import_tasks: tasks/renew_passwords.yml
          vars: {renewal_step: begin}

        - name: Renew the applications' secrets
          ansible.builtin.include_role:
            name: lvs.ha_web.application
            tasks_from: renew
          vars:
            application_names: "{{ renewal.written }}"
            __application_renewed: "{{ renewal.with_secrets }}"
          when: renewal.written | length > 0

        - name: Renew the secrets of sessions in the database
          ansible.builtin.include_role:
            name: lvs.ha_web.php
            tasks_from: renew
          when: "'ha_web_sessions' in renewal.users"

        - name: Give the scheduler the new passwords
          ansible.builtin.include_role:
            name: lvs.ha_web.scheduler
          when: "'scheduler' in own_roles"

        - name: Give backups the new password
          ansible.builtin.include_role:
            name: lvs.ha_web.backup
          when: "'ha_web_backup' in renewal.users"

        - name: Renew the claim on the cluster
          ansible.builtin.import_tasks: tasks/renew_claim.yml

        - name: Refuse the former passwords, and end their connections
          ansible.builtin.import_tasks: tasks/renew_passwords.yml
          vars: {renewal_step: shut_out}

        # As the pool's user: it may have put links there, and storage may squash root.
        - name: Delete PHP's sessions
          ansible.builtin.command:
            argv: [setpriv, "--reuid={{ item.user }}", "--regid={{ item.group }}", --clear-groups, sh, -c,
                   'test ! -d "$0" || find "$0/" -ignore_readdir_race -type f -name "sess_*" -delete',
                   "{{ item.folder }}"]
            chdir: /
          loop: "{{ renewal.sessions if __php_config.folders != 'shared'
            or inventory_hostname == ansible_play_hosts[0] else [] }}"
          loop_control:
            label: "{{ item.folder }}"
          changed_when: true
          throttle: 1

        - name: End the applications' logins
          ansible.builtin.include_role:
            name: lvs.ha_web.application
            tasks_from: log_out
          vars:
            application_names: "{{ renewal.logging_out }}"
          when: renewal.logging_out | length > 0

        - name: Record that the renewal is finished
          ansible.builtin.import_tasks: tasks/renew_passwords.yml
          vars: {renewal_step: end}

        - name: Release the claim
          ansible.builtin.import_tasks: tasks/release_claim.yml

    - name: Check that each application answers
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: verify
      vars:
        application_names: "{{ renewal.written }}"
      when: renewal.written | length > 0 and not ansible_check_mode

    - name: Show what was renewed, and what is left to do
      ansible.builtin.debug:
        msg: "{{ (['WOULD RENEW:' if ansible_check_mode else 'RENEWED:'] + renewal.renewed + ['LEFT TO YOU:']
          + renewal.left) | join('\n') | lvs.ha_web.readable }}"
      changed_when: ansible_check_mode
      run_once: true
