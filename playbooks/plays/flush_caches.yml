# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# After a restore or an import, of __replaced_databases and __replaced_folders.
---
- name: Empty the caches that have the former data
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    # One at a time: the command may write to the database.
    - name: Empty the applications' caches
      lvs.ha_web.live_release:
        operation: flush
        applications: "{{ lookup('lvs.ha_web.role', 'application').chosen }}"
        databases: "{{ __replaced_databases }}"
        folders: "{{ __replaced_folders | default([]) }}"
      register: __flushed
      throttle: 1
      ignore_unreachable: true
      when: ha_web_topology.applications | length > 0

    - name: Show which caches were emptied
      ansible.builtin.debug:
        msg: "{{ said | join('\n') | lvs.ha_web.readable }}"
      run_once: true
      when: said | length > 0
      vars:
        said: "{{ ansible_play_hosts | map('extract', hostvars, '__flushed') | map(attribute='applications', default=[])
          | flatten | map(attribute='output', default='') | select | unique }}"
