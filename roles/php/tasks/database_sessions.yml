# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the database's secrets
  ansible.builtin.import_tasks: secrets.yml

- name: Check that the sessions' database exists
  lvs.ha_web.assert:
    that: __php_config.session_scripts[0].database in __mariadb_existing | default([]) or ansible_check_mode
    fail_msg: >-
      php_sessions: no member of the cluster's database that can be reached has the sessions' database. PHP was not
      changed. Run site.yml without tags and limit.

- name: Compute PHP's configuration with the secrets
  ansible.builtin.set_fact:
    __php_config: "{{ lookup('lvs.ha_web.role', 'php', version=__php_version, hardware=__php_hardware) }}"
  no_log: true

# Servers with different stores would lose what visitors change. So all switch at one moment, after their reloads.
- name: Postpone the switch of sessions from files to the database
  when: __php_sessions_in_files and __reload_later | default(false) and not ansible_check_mode
  block:
    - name: Keep sessions in files for now
      ansible.builtin.shell:
        cmd: install --directory {{ __php_switch | dirname }} && touch --date="10 years" {{ __php_switch }}
      changed_when: true

    - name: Add the server to those whose sessions switch
      ansible.builtin.group_by:
        key: ha_web_with_sessions_in_files
      changed_when: false
