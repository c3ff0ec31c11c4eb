# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Start a member that does not serve
  when: not __mariadb_state.serving
  block:
    - name: Write MariaDB's settings
      lvs.ha_web.ensure:
        role: "{{ __mariadb_role }}"
        steps: "{{ __mariadb_steps.settings }}"
        reload: false

    - name: Create the folder for the member's state
      ansible.builtin.command:
        argv: [systemd-tmpfiles, --create, "{{ __mariadb_tmpfiles }}"]
        creates: "{{ __mariadb_paths.track_file }}"

    - name: Order the foundation of a new cluster
      ansible.builtin.command:
        argv: [runuser, --user=mysql, touch, "{{ __mariadb_paths.bootstrap }}"]
      changed_when: true
      when: inventory_hostname == __mariadb_plan.founder

    # It waits by itself until it can join. One that runs without Galera has no databases.
    - name: Start MariaDB
      ansible.builtin.command:
        argv: [systemctl, --no-block, "{{ (__mariadb_state.running and not __mariadb_state.address)
          | ternary('restart', 'start') }}", mariadb]
      changed_when: true

- name: Check that a member knows that it has the newest data
  lvs.ha_web.assert:
    that: __mariadb_plan.first | length > 0
    fail_msg: The members have the data of an earlier cluster. Run lvs.ha_web.database_recover, then this again.
  any_errors_fatal: true

- name: Wait for the first member
  ansible.builtin.include_tasks: wait.yml
  when: inventory_hostname == __mariadb_plan.first and not __mariadb_state.serving and not ansible_check_mode
