# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Change the applications' users on all servers at once
  module_defaults:
    lvs.ha_web.application_user:
      applications: "{{ __application_config.chosen }}"
      sessions: "{{ __php_config.identities[0].session_path | dirname }}"
      leads: "{{ __php_config.folders != 'shared' or inventory_hostname == __application_hosts[0] }}"
  any_errors_fatal: true
  block:
    - name: Record that users change
      lvs.ha_web.application_user:
        step: begin

    - name: Open the shares to the new users, which may take long
      ansible.builtin.import_tasks: hand_over.yml
      vars:
        __application_step: lend

    - name: Copy sessions to the new users, which may take long
      lvs.ha_web.application_user:
        step: copy

    - name: Open what was made in the shares meanwhile
      ansible.builtin.import_tasks: hand_over.yml
      vars:
        __application_step: lend

    - name: Copy the sessions that have changed meanwhile
      lvs.ha_web.application_user:
        step: copy
      register: __application_copied

    - name: Pause tasks and workers
      lvs.ha_web.application_user:
        step: pause

    - name: Hold requests, and reload Apache
      lvs.ha_web.application_user:
        step: hold
        round_seconds: "{{ hostvars[__application_hosts[0]]['__application_handed'].results | sum(attribute='seconds')
          + ansible_play_hosts | map('extract', hostvars, ['__application_copied', 'seconds']) | max }}"
      # The others answer health checks meanwhile.
      throttle: 1

    - name: Give the shares to the new users
      ansible.builtin.import_tasks: hand_over.yml
      vars:
        __application_step: give

    - name: Give sessions, folders and files to the new users
      lvs.ha_web.application_user:
        step: take
        session_keys: "{{ __php_config.session_scripts | items2dict('pool', 'key') | to_json }}"

    - name: Let requests in
      lvs.ha_web.application_user:
        step: open

    - name: Copy the sessions of requests that ended late
      lvs.ha_web.application_user:
        step: copy

    - name: Restore the modes of the shares' files, which may take long
      ansible.builtin.import_tasks: hand_over.yml
      vars:
        __application_step: settle

    - name: Record the new users
      lvs.ha_web.application_user:
        step: end

    - name: Give up the pools of the former users
      ansible.builtin.set_fact:
        __application_former_pools: []
