# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# The scheduler first, or it would start more. Ansible's module takes no patterns.
- name: Stop tasks and workers, and wait for them  # noqa: command-instead-of-module
  ansible.builtin.shell:
    cmd: systemctl stop 'ha-web-scheduler.*' && systemctl stop 'ha-web-task@*' 'ha-web-worker@*'
    removes: "{{ __scheduler_settings }}"

- name: Uninstall the scheduler
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: uninstall
  vars:
    packages_leaves: "{{ __scheduler_role }}"
