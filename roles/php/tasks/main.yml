# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Run PHP's preflight checks
  ansible.builtin.import_tasks: preflight.yml

- name: Warn of slow logs that stall locks on GlusterFS
  ansible.builtin.include_tasks: check_slow_logs.yml
  when: __php_config.slow_logs_on_glusterfs is truthy

- name: Load the secrets of sessions in the database
  ansible.builtin.include_tasks: database_sessions.yml
  when: __php_config.store == 'database'

- name: Install PHP-FPM, and create the users of the pools
  lvs.ha_web.ensure:
    role: "{{ __php_role | lvs.ha_web.footprint(__php_steps) }}"
    steps: "{{ __php_steps.install }}"
  when: __php_config.packages is not subset(packages_installed) or __php_config.folders == 'shared'

- name: Prepare the shared storage for sessions
  ansible.builtin.include_tasks: shared_sessions.yml
  when: __php_config.folders == 'shared'

- name: Configure and start PHP-FPM
  lvs.ha_web.ensure:
    role: "{{ __php_role }}"
    steps: "{{ __php_steps.values() | flatten }}"
    reload: "{{ not __reload_later | default(false) }}"
  # Requests wait during a reload, so one node reloads at a time.
  throttle: "{{ 0 if __reload_later | default(false) else 1 }}"
  register: __php_done
