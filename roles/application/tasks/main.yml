# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Plan the releases
  ansible.builtin.import_tasks: preflight.yml

- name: Check that the applications' databases exist
  lvs.ha_web.assert:
    that: missing | length == 0 or ansible_check_mode
    fail_msg: >-
      No member of the database that can be reached has {{ missing | join(', ') }}. No release was changed. Run site.yml
      without tags and limit.
  vars:
    missing: "{{ __application_config.databases | difference(__mariadb_existing) }}"
  when: __application_config.databases | length > 0

- name: Copy the files of folders that move
  ansible.builtin.include_tasks: move.yml
  when: __application_plans | selectattr('moves') | length > 0

- name: Release one application at a time
  ansible.builtin.include_tasks: release.yml
  loop: "{{ __application_plans | selectattr('working') }}"
  loop_control:
    loop_var: __application_plan
    label: "{{ __application_plan.name }}"

# site.yml does it later: until their reload, the daemons need the old files and folders.
- name: Remove files and links that are no longer declared
  ansible.builtin.import_tasks: close.yml
  when: application_release == 'same' and not __application_closes_later | default(false)

- name: Show the live releases
  ansible.builtin.debug:
    msg: "{{ __application_plans | map(attribute='words') | flatten | join('\n') | lvs.ha_web.readable }}"
  when: __application_leads
