# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the releases on all web servers
  ansible.builtin.import_tasks: inspect.yml

- name: List the releases
  when: __application_leads
  block:
    - name: Find the newest releases
      lvs.ha_web.release_plan:
        applications: "{{ __application_config.chosen }}"
        answers: "{{ __application_answers }}"
        hosts: "{{ __application_hosts }}"
        wanted: list
      register: __application_listed

    - name: Fetch the changes from the dashboard
      lvs.ha_web.release:
        step: fetch
        applications: "{{ __application_config.chosen }}"
        plan: "{{ item }}"
        archive: "{{ item.archive }}"
        into: "{{ __application_fetch_into }}"
      delegate_to: "{{ item.holder }}"
      loop: "{{ __application_listed.plans | default([]) | selectattr('holder') if __application_fetch_into else [] }}"
      loop_control:
        label: "{{ item.name }}"
      register: __application_fetched

    - name: Show the releases
      ansible.builtin.debug:
        msg: "{{ (listed + fetched) | join('\n') | lvs.ha_web.readable }}"
      vars:
        listed: "{{ __application_listed.plans | map(attribute='words') | flatten }}"
        fetched: "{{ __application_fetched.results | default([]) | map(attribute='words', default=[]) | flatten
          or ['nothing was fetched'] * (__application_fetch_into is truthy) }}"
