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
    states: "{{ __application_hosts | map('extract', hostvars) | subelements('__application_verified.applications') }}"
    resting: "{{ states | map('last') | rejectattr('state', 'eq', 'live') | unique }}"
    visits: "{{ __application_config.visits | rejectattr('name', 'in', resting | map(attribute='name')) }}"
    tried: "{{ __application_visited.results | default([]) }}"
    visit: "{{ tried | selectattr('answers', 'defined') | first | default({}) }}"
    unreached: "{{ '' if visit or not visits else 'No host reaches the VIP: '
      ~ tried | map(attribute='no_connection', default='') | select | unique | join('; ') }}"
    # With tags or a limit, the directors may not be deployed yet.
    whole_run: "{{ ansible_limit is not defined and 'all' in ansible_run_tags
      and 'keepalived' not in ansible_skip_tags }}"
  block:
    # With direct routing the master gets no answer from its own VIP, and a web server gets its own.
    - name: Request the applications' pages at the VIP
      lvs.ha_web.visit:
        visits: "{{ visits }}"
      delegate_to: "{{ item }}"
      loop: "{{ (cluster.outside + cluster.all | reject('in', cluster.web + cluster.retired) | reverse | list
        + __application_hosts) | unique if visits else [] }}"
      loop_control:
        break_when: __application_visited.answers is defined
      register: __application_visited
      ignore_unreachable: true
      # Without it one host that cannot be reached ends the play for all.
      ignore_errors: true

    - name: Fail if an application does not answer
      ansible.builtin.fail:
        msg: "{{ report | lvs.ha_web.readable }}"
      vars:
        report: |-
          {% for line in visit.errors | default([unreached]) | select %}
          {{ line }}.
          {% endfor %}
          {% for host, one in states if one.errors %}
          {{ one.name }}: on {{ host.inventory_hostname }}, PHP {{ one.errors | join(', ') }}.
          {% endfor %}
          All changes of this run are in place. See the application's log, and /var/log/apache2/error.log.
          To return to the release before: lvs.ha_web.deploy -e application=NAME -e back=true
      when: visit.errors | default([]) | length > 0 or states | selectattr('1.errors') | length > 0
        or (unreached != '' and whole_run)

    - name: Show the applications' answers
      ansible.builtin.debug:
        msg: "{{ report | lvs.ha_web.readable }}"
      vars:
        report: |-
          {% for line in visit.answers | default([]) %}
          {{ line }}, asked from {{ visit.item }}
          {% endfor %}
          {% for one in resting %}
          NOT VERIFIED: {{ one.name }} is {{ one.state }}
          {% endfor %}
          {% for name in states | map(attribute='1.name') | difference((visits + resting) | map(attribute='name')) %}
          NOT VERIFIED: no virtual service leads to {{ name }}
          {% endfor %}
          {{ unreached and 'NOT VERIFIED. ' ~ unreached }}
