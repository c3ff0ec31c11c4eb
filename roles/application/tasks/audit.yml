# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the releases on all web servers
  ansible.builtin.import_tasks: inspect.yml

- name: Audit the applications' releases
  lvs.ha_web.release_plan:
    applications: "{{ __application_config.chosen }}"
    answers: "{{ __application_answers }}"
    hosts: ["{{ inventory_hostname }}"]
    wanted: audit
  register: __application_audit
