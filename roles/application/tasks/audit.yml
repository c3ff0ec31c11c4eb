# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the releases on all web servers
  ansible.builtin.import_tasks: inspect.yml

- name: Look for other owners in the shares
  ansible.builtin.import_tasks: repair_shares.yml
  vars:
    __application_audits: true

- name: Audit the applications' releases
  lvs.ha_web.release_plan:
    applications: "{{ __application_config.chosen }}"
    answers: "{{ __application_answers }}"
    hosts: ["{{ inventory_hostname }}"]
    wanted: audit
    strangers: "{{ __application_repaired.results | default([]) | map(attribute='found', default=[]) | flatten }}"
  register: __application_audit
