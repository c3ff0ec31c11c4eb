# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check Apache's threads
  ansible.builtin.import_tasks: check_threads.yml

- name: Restart Apache for more threads
  ansible.builtin.systemd_service:
    name: apache2
    state: restarted
  when: __apache_to_restart.stdout_lines | length > 0
