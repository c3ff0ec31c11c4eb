# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# A server that is lost on the way stops nobody. One that cannot do a step before the switch stops all.
---
- name: Fetch the release from a server that has it
  lvs.ha_web.release:
    step: fetch
    applications: "{{ __application_config.chosen }}"
    plan: "{{ __application_plan }}"
    archive: "{{ __application_plan.archive }}"
  delegate_to: "{{ __application_plan.holder or inventory_hostname }}"
  changed_when: false
  any_errors_fatal: true
  when: __application_leads and __application_plan.holder != ''

- name: Install the release
  module_defaults:
    lvs.ha_web.release:
      applications: "{{ __application_config.chosen }}"
      plan: "{{ __application_plan }}"
  block:
    - name: Read the application's secret, or generate it
      lvs.ha_web.release:
        step: secret
      delegate_to: "{{ __application_plan.secret_holder or inventory_hostname }}"
      register: __application_secret
      changed_when: false
      no_log: true
      when: __application_leads and __application_plan.secret_holder != ''

    - name: Try new files and settings where no visitor sees them
      lvs.ha_web.release:
        step: try
        secret: "{{ __application_leader['__application_secret'].secret | default('') }}"
      register: __application_probed
      changed_when: false
      failed_when: false
      when: inventory_hostname in __application_staying[:1]

    - name: Fail if they would break the application
      lvs.ha_web.fail:
        msg: >-
          {{ __application_plan.name }} serves as before. On {{ inventory_hostname }}, {{ __application_probed.msg }}
      any_errors_fatal: true
      when: __application_probed is not skipped and __application_probed.msg is defined

    - name: Unpack {{ __application_plan.release }}
      lvs.ha_web.release:
        step: prepare
        archive: "{{ __application_plan.archive if inventory_hostname in __application_plan.lacking else '' }}"
        leads: "{{ __application_leads }}"
        secret: "{{ __application_leader['__application_secret'].secret | default('') }}"
      register: __application_prepared
      failed_when: false
      when: inventory_hostname in __application_plan.working

    # Its first request may migrate the database.
    - name: Try the release on one server
      lvs.ha_web.release:
        step: warm
      register: __application_tried
      failed_when: false
      when: __application_leads and __application_warms and not __application_not_unpacked

    - name: Warm the release up on the other servers
      lvs.ha_web.release:
        step: warm
      register: __application_warmed
      failed_when: false
      when: not __application_leads and __application_warms and not __application_not_unpacked + __application_refused

    - name: Prepare the switch, and hold requests
      lvs.ha_web.release:
        step: hold
      register: __application_held
      failed_when: false
      when: __application_switches and not __application_unprepared

    - name: Choose a leader
      ansible.builtin.import_tasks: choose_leader.yml

    - name: Run the application's one-time commands
      lvs.ha_web.release:
        step: once
      register: __application_ran
      failed_when: false
      when:
        - __application_leads and (__application_plan.command != '' or __application_plan.install)
        - not __application_unprepared and not __application_not_held

    - name: Show what the rollback cannot undo
      ansible.builtin.debug:
        msg: "{{ __application_ran.output.splitlines() | select('match', 'NOT UNDONE') | join(' ') }}"
      when: "'NOT UNDONE' in __application_ran.output | default('')"

    - name: Collect failures, and schedule the switch
      ansible.builtin.set_fact:
        __application_problems: "{{ __application_failed }}"
        __application_moment: "{{ __application_schedule
          if __application_is_new and __application_switches and not __application_failed else {} }}"

    - name: Switch all servers at once, or abort after a failure
      lvs.ha_web.release:
        step: "{{ 'abort' if __application_problems else 'switch' }}"
        moment: "{{ __application_moment }}"
      register: __application_switched
      when: __application_switches

    - name: Choose a leader
      ansible.builtin.import_tasks: choose_leader.yml

    - name: Fail if the release was aborted
      lvs.ha_web.fail:
        msg: |-
          {{ __application_plan.name }}: no server was switched to {{ __application_plan.release }}.
          {%- for words, results in __application_problems | groupby('msg') %}

          On {{ results | map(attribute='host', default='a server') | join(', ') }}: {{ words }}
          {%- endfor %}
      any_errors_fatal: true
      when: __application_leads and __application_problems is truthy

    - name: Verify the switch, and remove old releases
      lvs.ha_web.release:
        step: finish
        moment: "{{ __application_moment }}"
      register: __application_finished
      when: __application_switches

- name: Choose a leader
  ansible.builtin.import_tasks: choose_leader.yml

- name: Keep servers that missed the release out of the pool
  ansible.builtin.import_tasks: keep_out.yml
  when: application_release != 'same'

- name: Record which servers became unreachable, and which left the pool
  ansible.builtin.set_fact:
    __application_lost: "{{ lost | map(attribute='inventory_hostname') | union(__application_lost | default([])) }}"
    __application_left: "{{ told | map(attribute='item.0') | union(__application_left | default([])) }}"
  loop: [__application_prepared, __application_tried, __application_warmed, __application_held, __application_switched,
         __application_finished]
  when: ha_web_topology.groups.web is not subset(ansible_play_hosts) and application_release != 'same'
  vars:
    lost: "{{ ha_web_topology.groups.web | map('extract', hostvars) | selectattr(item, 'defined')
      | selectattr(item, 'unreachable') }}"
    told: "{{ __application_leader['__application_kept_out'].results | select('changed') }}"
