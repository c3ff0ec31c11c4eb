# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read PHP's version
  ansible.builtin.import_tasks: version.yml

- name: Load the secrets of sessions in the database
  ansible.builtin.include_tasks: secrets.yml
  when: __php_config.store == 'database'

- name: Audit PHP-FPM
  lvs.ha_web.ensure:
    steps: "{{ __php_steps.values() | flatten + __php_reloaded_steps }}"
    audit:
      commands:
        - subject: "{{ __php_directory }}/php-fpm.conf"
          words: refused by php-fpm
          command: "{{ __php_daemon }} --test --fpm-config {{ __php_directory }}/php-fpm.conf"
      versions: [{name: php, command: "{{ __php_daemon }} -n -v"}]
  register: __php_audit
  no_log: true
