# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# PHP-FPM has the pools of the former users and of the new ones by now, and Apache has not been reloaded.
---
- name: Change the users of applications
  hosts: "{{ ['ha_web_with_new_users'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  vars:
    __reload_later: true
  tasks:
    - name: Renew the claim on the cluster
      ansible.builtin.import_tasks: ../tasks/renew_claim.yml

    - name: Hand the applications over
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: change_users

    - name: Remove the pools of the former users
      ansible.builtin.include_role:
        name: lvs.ha_web.php

    # It has only been reloaded, since no server was drained.
    - name: Check whether Apache needs a restart
      ansible.builtin.include_role:
        name: lvs.ha_web.apache
        tasks_from: check_threads

    - name: Queue the server for a reload
      ansible.builtin.include_tasks: ../tasks/queue_reload.yml
      vars:
        __web_outdated: "{{ __php_done.unread + __apache_to_restart.stdout_lines }}"
        __web_queue: ha_web_with_former_pools
      when: __web_outdated | length > 0 and not ansible_check_mode

- name: Reload PHP-FPM without those pools, and restart Apache where it needs that
  ansible.builtin.import_playbook: reload.yml
  vars:
    __web_queue: ha_web_with_former_pools
