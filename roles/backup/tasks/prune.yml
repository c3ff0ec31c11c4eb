# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Remove old backups from a repository that the hosts may change
  lvs.ha_web.backup:
    operation: prune
    settings: "{{ __backup_config.settings }}"
  register: __backup_pruned
  when: __backup_config.server is not defined

- name: Remove old backups from an append-only repository
  when: __backup_config.server is defined
  block:
    - name: Read the name of the cluster's backups
      lvs.ha_web.backup:
        operation: look
        settings: "{{ __backup_config.settings }}"
      register: __backup_named

    - name: Note where the repository is
      ansible.builtin.set_fact:
        __backup_server: "{{ __backup_config.server }}"

    - name: Remove old backups on the repository's server, with your own login; it reads all of them first
      lvs.ha_web.backup:
        operation: expire
        settings: "{{ __backup_config.server_settings }}"
        site: "{{ __backup_named.site }}"
      delegate_to: "{{ __backup_server.host }}"
      register: __backup_expired
      vars:
        # These are read among the variables of that server.
        server: "{{ hostvars[inventory_hostname]['__backup_server'] }}"
        ansible_connection: ssh
        ansible_user: "{{ server.user or 'root' }}"
        ansible_port: "{{ server.port or 22 }}"
        ansible_become: false
