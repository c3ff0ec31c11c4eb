# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check the applications' users, unless already done
  ansible.builtin.include_tasks: check_users.yml
  when: __application_users is not defined

- name: Read the releases on all web servers
  ansible.builtin.import_tasks: inspect.yml

- name: Choose the releases, and read their sources
  lvs.ha_web.release_plan:
    applications: "{{ __application_config.with_sources }}"
    answers: "{{ __application_answers }}"
    hosts: "{{ __application_hosts }}"
    absent: "{{ ha_web_topology.groups.web | reject('in', __application_hosts) }}"
    wanted: "{{ application_release }}"
    release: "{{ __application_rollback_to | default('') }}"
    dashboard_changes: "{{ __application_dashboard_changes | default('keep') }}"
    copy: "{{ application_copy | bool if application_copy is defined else omit }}"
  register: __application_planned
  any_errors_fatal: true
  when: __application_leads

- name: Show what to know before the releases go live
  ansible.builtin.debug:
    msg: "{{ notes | join('\n') | lvs.ha_web.readable }}"
  vars:
    notes: "{{ __application_planned.plans | map(attribute='notes') | flatten }}"
  when: __application_leads and notes | reject('in', __application_plans | default([]) | map(attribute='notes')
    | flatten) | length > 0

- name: Share the release plans with all servers
  ansible.builtin.set_fact:
    __application_plans: "{{ __application_leader['__application_planned'].plans }}"
