# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Found the cluster again
  any_errors_fatal: true
  vars:
    founder: "{{ __mariadb_recovery.founder }}"
    others: "{{ __mariadb_recovery.others }}"
    arbitrators: "{{ mariadb_arbitrators | list if __mariadb_leads else [] }}"
  block:
    - name: Stop MariaDB's socket units
      ansible.builtin.import_tasks: stop_sockets.yml

    - name: Stop MariaDB, so that no position changes
      ansible.builtin.systemd_service:
        name: mariadb
        state: stopped

    - name: Read each member's last transaction
      ansible.builtin.include_tasks: inspect.yml
      vars:
        __mariadb_also: [position]
      when: not ansible_check_mode

    - name: Choose the member with the newest data
      ansible.builtin.set_fact:
        __mariadb_recovery: "{{ lookup('lvs.ha_web.role', 'mariadb', results=__mariadb_results,
          present=ansible_play_hosts, without=__mariadb_without) }}"

    - name: Check that the members have the data of one cluster
      lvs.ha_web.assert:
        that: not __mariadb_recovery.errors
        fail_msg: "{{ __mariadb_recovery.errors }}"
      when: __mariadb_leads

    - name: Show what the members have
      ansible.builtin.debug:
        msg: "{{ __mariadb_recovery.report | lvs.ha_web.readable }}"
      when: __mariadb_leads

    - name: End a run in check mode
      ansible.builtin.meta: end_host
      when: ansible_check_mode

    # Alone it would go on with the old cluster, and the members would give way to it.
    - name: Stop the arbitrator
      ansible.builtin.command:
        argv: [sh, -c, systemctl stop ha-web-garbd && rm --force /var/lib/ha-web-garbd/gvwstate.dat]
      changed_when: true
      delegate_to: "{{ item }}"
      loop: "{{ arbitrators }}"
      register: __mariadb_arbitrated
      ignore_unreachable: true
      # One that is off joins when it is back.
      ignore_errors: true

    # Under the old identity a member that was left out would take the cluster's transactions for the sequel of its own.
    - name: Mark the member with the newest data as the founder
      ansible.builtin.command:
        argv:
          - runuser
          - --user=mysql
          - --
          - sh
          - -ec
          - |
            cd {{ __mariadb_paths.data }}
            rm --force gvwstate.dat gvwstate.dat.kept {{ 'grastate.dat' if __mariadb_recovery.new_identity else '' }}
            test ! -e grastate.dat || sed --in-place 's/^safe_to_bootstrap:.*/safe_to_bootstrap: 1/' grastate.dat
            touch {{ __mariadb_paths.bootstrap }}
      changed_when: true
      when: inventory_hostname == founder

    - name: Start MariaDB on the founder
      ansible.builtin.command: &start
        argv: [systemctl, --no-block, start, mariadb]
      changed_when: true
      when: inventory_hostname == founder

    - name: Wait until the founder is synced
      ansible.builtin.include_tasks: wait.yml
      when: inventory_hostname == founder

    - name: Force a full state transfer to the other members
      ansible.builtin.file:
        path: "{{ __mariadb_paths.data }}/grastate.dat"
        state: absent
      when: inventory_hostname in others and __mariadb_recovery.new_identity

    # After an uninstall they cannot log in to each other before site.yml has run.
    - name: Let the members log in to each other
      lvs.ha_web.galera_accounts:
        databases: []
        users: "{{ __mariadb_config.member_user }}"
        revoke: false
      when: inventory_hostname == founder

    - name: Start the other members
      ansible.builtin.command: *start
      changed_when: true
      when: inventory_hostname in others

    - name: Start the arbitrator
      ansible.builtin.systemd_service:
        name: ha-web-garbd
        state: started
      delegate_to: "{{ item }}"
      loop: "{{ arbitrators }}"
      register: __mariadb_arbitrated
      ignore_unreachable: true
      # As above.
      ignore_errors: true

    - name: Wait until the other members are synced
      ansible.builtin.include_tasks: wait.yml
      when: inventory_hostname in others | difference(__mariadb_recovery.too_old)
