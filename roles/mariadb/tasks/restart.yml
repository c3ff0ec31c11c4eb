# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# The VIP leaves a member before its server stops: templates/watcher.service.j2.
- name: Restart {{ __mariadb_turn }}
  when: inventory_hostname == __mariadb_turn
  any_errors_fatal: true
  block:
    - name: Check that all members are there
      ansible.builtin.import_tasks: check_quorum.yml

    - name: Keep the settings that work
      ansible.builtin.copy:
        src: "{{ __mariadb_settings_file }}"
        dest: "{{ __mariadb_settings_file }}.old"
        remote_src: true
        mode: preserve

    - name: Write MariaDB's settings
      lvs.ha_web.ensure:
        role: "{{ __mariadb_role }}"
        steps: "{{ __mariadb_steps.settings }}"
        reload: false

    - name: Try the new settings
      block:
        # The module would wait for a start that may never end.
        - name: Restart MariaDB  # noqa: command-instead-of-module
          ansible.builtin.shell: &restart
            cmd: systemctl stop mariadb && systemctl reset-failed mariadb && systemctl start --no-block mariadb
          changed_when: true

        - name: Wait until the member is back
          ansible.builtin.import_tasks: wait.yml
      rescue:
        - name: Put the former settings back
          ansible.builtin.command:
            argv: [mv, "{{ __mariadb_settings_file }}.old", "{{ __mariadb_settings_file }}"]
          changed_when: true

        - name: Restart MariaDB with the former settings  # noqa: command-instead-of-module
          ansible.builtin.shell: *restart
          changed_when: true

        - name: Wait until the member is back with the former settings
          ansible.builtin.import_tasks: wait.yml

        - name: Stop before the next member
          lvs.ha_web.fail:
            msg: >-
              {{ inventory_hostname }} did not start with the new settings, and runs with the former ones. Correct
              mariadb_settings or mariadb_galera_options; the reason is above.

    - name: Remove the former settings
      ansible.builtin.file:
        path: "{{ __mariadb_settings_file }}.old"
        state: absent
