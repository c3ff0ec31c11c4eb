# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Request the applications' pages from PHP on each server
  lvs.ha_web.live_release:
    operation: verify
    applications: "{{ __application_config.chosen }}"
  register: __application_verified

- name: Choose a leader
  ansible.builtin.import_tasks: choose_leader.yml

- name: Verify the applications at the VIP
  when: __application_leads
  vars:
    cluster: "{{ ha_web_topology.groups }}"
    states: "{{ __application_hosts | map('extract', hostvars, ['__application_verified', 'applications']) }}"
    resting: "{{ states | flatten | rejectattr('state', 'eq', 'live') | map(attribute='name') }}"
    visits: "{{ __application_config.visits | rejectattr('name', 'in', resting) }}"
    whole_run: "{{ ansible_limit is not defined and 'all' in ansible_run_tags
      and 'keepalived' not in ansible_skip_tags }}"
  block:
    # With direct routing the master gets no answer from its own VIP, and a web server gets its own.
    - name: Request the applications' pages at the VIP
      lvs.ha_web.visit:
        visits: "{{ visits }}"
      delegate_to: "{{ item }}"
      loop: "{{ (cluster.outside + cluster.all | reject('in', cluster.web + cluster.retired) | reverse | list
        + __application_hosts) | unique | reject('in', ha_web_unreachable | default([]))
        if __application_leads and visits else [] }}"
      loop_control:
        break_when: __application_visited.answers is defined
      register: __application_visited
      ignore_unreachable: true
      # Without it one host that cannot be reached ends the play for all.
      ignore_errors: true

    - name: Check the applications' answers
      ansible.builtin.assert:
        that: verdict.passed
        success_msg: "{{ verdict.report | lvs.ha_web.readable }}"
        fail_msg: "{{ verdict.report | lvs.ha_web.readable }}"
      vars:
        verdict: "{{ dict(__application_hosts | zip(states)) | lvs.ha_web.application_verdict(
          visits | map(attribute='name') | list, __application_visited.results | default([]), whole_run) }}"
