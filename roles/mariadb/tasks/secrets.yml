# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Runs on any host, and writes nothing. One of __mariadb_askers asks for all, also members outside the limit.
- name: Load the database's secrets
  vars:
    asker: "{{ ansible_play_batch | select('in', __mariadb_askers | default([inventory_hostname])) | first }}"
    answers: "{{ hostvars[asker]['__mariadb_kept'].results | selectattr('secrets', 'defined') }}"
    keeper: "{{ answers | selectattr('secrets') | sort(attribute='serving') | last | default({}) }}"
  no_log: true
  block:
    - name: Read the secrets from a member
      lvs.ha_web.galera_info:
        host: "{{ item }}"
        also: [secrets]
      delegate_to: "{{ item }}"
      loop: "{{ __mariadb_reachable if inventory_hostname == asker else [] }}"
      loop_control:
        break_when: __mariadb_kept.serving | default(false)
      register: __mariadb_kept
      ignore_unreachable: true
      # Without it one host that cannot be reached ends the play for all.
      ignore_errors: true

    - name: Share the database's secrets within the run
      ansible.builtin.set_fact:
        __mariadb_secrets: "{{ keeper.secrets | default({}) }}"
        __mariadb_existing: "{{ keeper.databases | default([]) }}"
