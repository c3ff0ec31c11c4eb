# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Breaks the director that holds the VIP, for real, measures from outside what clients see of it, puts it right, and
# writes a report. docs/rehearsal.md has the variables.

- name: Check the topology before any host is touched
  ansible.builtin.import_playbook: plays/topology.yml
  tags: [always]
  vars:
    works_on: "{{ groups['directors'] }}"

- name: Look before anything is broken
  hosts: directors
  gather_facts: false
  vars_files: [vars/rehearse.yml]
  tasks:
    - name: Have each director tell its state
      ansible.builtin.command:
        argv: [sh, -c, "{{ __rehearse_read }}"]
      register: __rehearse_said
      changed_when: false
      check_mode: false
      failed_when: false
      ignore_unreachable: true

    - name: Take what is known of each
      ansible.builtin.set_fact:
        __rehearse_director:
          name: "{{ inventory_hostname }}"
          words: "{{ __rehearse_said.stdout | default(none) }}"
          preempt: "{{ keepalived_preempt | default(true) | bool }}"
          power_off: "{{ rehearse_power_off | default('') }}"
          power_on: "{{ rehearse_power_on | default('') }}"

    - name: Make a plan
      ansible.builtin.set_fact:
        ha_web_rehearsal: "{{ ha_web_topology | lvs.ha_web.rehearsal_plan(own, directors, __rehearse_wishes) }}"
      vars:
        own: "{{ groups | combine({'outside': ha_web_topology.groups.outside}) }}"
        directors: "{{ ha_web_topology.groups.directors | map('extract', hostvars, '__rehearse_director') }}"
      run_once: true

    - name: Stop where that cannot be done, or would do harm
      ansible.builtin.assert:
        that: ha_web_rehearsal.errors | length == 0
        fail_msg: "Nothing was broken.\n{{ ha_web_rehearsal.errors | join('\n') }}"
        quiet: true
      run_once: true

    - name: See that the report can be written
      run_once: true
      delegate_to: localhost
      become: false
      check_mode: false
      block:
        - name: Make its folder
          ansible.builtin.file:
            path: "{{ __rehearse_out }}"
            state: directory
            mode: "0755"
          when: __rehearse_out is not directory

        - name: Write into it
          ansible.builtin.tempfile:
            path: "{{ __rehearse_out }}"
            prefix: .
          register: __rehearse_written
          changed_when: false

        - name: Remove that again
          ansible.builtin.file:
            path: "{{ __rehearse_written.path }}"
            state: absent
          changed_when: false
      rescue:
        - name: Stop where it cannot
          ansible.builtin.fail:
            msg: >-
              Nothing was broken. The report cannot be written to {{ __rehearse_out }}: {{ ansible_failed_result.msg }}
              Choose another folder with rehearse_out.

    - name: Say what will happen
      ansible.builtin.debug:
        msg: "{{ told | lvs.ha_web.readable }}"
      vars:
        told: "{{ ha_web_rehearsal.warning }}{{ '\nIn check mode nothing is broken.' if ansible_check_mode else '' }}"
      run_once: true
      when: __rehearse_confirmed or ansible_check_mode

    - name: Ask
      ansible.builtin.pause:
        prompt: "{{ ha_web_rehearsal.warning }}\nType yes to go on"
      register: __rehearse_answer
      run_once: true
      when: not __rehearse_confirmed and not ansible_check_mode

    - name: Stop where nobody said yes
      ansible.builtin.assert:
        that: __rehearse_answer.user_input | default('') | trim | lower == 'yes'
        fail_msg: |-
          Nothing was broken, as nobody typed yes. Where there is no terminal, rehearse_confirm=true says so to this:
          {{ ha_web_rehearsal.warning }}
        quiet: true
      run_once: true
      when: not __rehearse_confirmed and not ansible_check_mode

    - name: Keep other runs out
      ansible.builtin.import_tasks: tasks/claim.yml

    - name: Have the host outside do the rest
      ansible.builtin.add_host:
        name: "{{ ha_web_rehearsal.probe }}"
        groups: [ha_web_rehearsal_probe]
      changed_when: false
      when: not ansible_check_mode

- name: Break it, and put it right
  hosts: "{{ ['ha_web_rehearsal_probe'] | select('in', groups) }}"
  gather_facts: false
  vars_files: [vars/rehearse.yml]
  vars:
    __rehearse_plan: "{{ hostvars[ha_web_topology.groups.directors | first].ha_web_rehearsal }}"
  tasks:
    - name: Begin to measure
      ansible.builtin.include_tasks: tasks/rehearse/begin.yml

    # Whatever fails in the middle is told at the end. A host out of reach must not end the play: it would stay broken.
    - name: Break it
      ignore_unreachable: true
      block:
        - name: See that the service is well
          ansible.builtin.include_tasks: tasks/rehearse/settle.yml
          vars:
            __rehearse_more_s: "{{ __rehearse_plan.baseline_s }}"
            __rehearse_quiet_s: "{{ __rehearse_plan.baseline_s }}"

        - name: Remember that something is broken from here on
          ansible.builtin.set_fact:
            __rehearse_broken: true

        - name: Break it
          ansible.builtin.include_tasks: tasks/rehearse/break_{{ __rehearse_plan.kill }}.yml

        - name: Wait until the service is well again
          ansible.builtin.include_tasks: tasks/rehearse/settle.yml
          vars:
            # With the second that some faults are announced before.
            __rehearse_more_s: "{{ 1 + __rehearse_plan.bound_s + __rehearse_plan.timeout + __rehearse_plan.settle_s }}"
            __rehearse_quiet_s: "{{ __rehearse_plan.settle_s }}"

        - name: See that another has taken over
          ansible.builtin.include_tasks: tasks/rehearse/taken_over.yml
          # A keepalived that was only killed is back at once.
          when: __rehearse_plan.kill != 'keepalived'
      rescue:
        - name: Remember what went wrong
          ansible.builtin.set_fact:
            __rehearse_trouble: "{{ __rehearse_trouble + [__rehearse_failed] }}"

    - name: Put it right
      when: __rehearse_broken
      ignore_unreachable: true
      block:
        - name: Put it right
          ansible.builtin.include_tasks: tasks/rehearse/restore_{{ __rehearse_plan.kill }}.yml

        - name: Wait until all is as before
          ansible.builtin.include_tasks: tasks/rehearse/as_before.yml

        - name: Measure what is left of it
          ansible.builtin.include_tasks: tasks/rehearse/settle.yml
          vars:
            __rehearse_more_s: "{{ __rehearse_plan.settle_s }}"
            __rehearse_quiet_s: "{{ __rehearse_plan.settle_s }}"
      rescue:
        - name: Remember what went wrong
          ansible.builtin.set_fact:
            __rehearse_trouble: "{{ __rehearse_trouble + ['It is not all as before. ' ~ __rehearse_failed] }}"

    - name: Measure no more
      ansible.builtin.include_tasks: tasks/rehearse/end.yml

    - name: Write the report
      ansible.builtin.include_tasks: tasks/rehearse/report.yml
      when: __rehearse_killed is defined

    - name: Stop where something went wrong
      ansible.builtin.fail:
        msg: "{{ __rehearse_trouble | join('\n') }}"
      when: __rehearse_trouble | length > 0

    - name: Stop where the bound did not hold
      ansible.builtin.assert:
        that: __rehearse_seen.report.verdict == 'held'
        fail_msg: >-
          The outage was {{ __rehearse_seen.report.outage_s }} s, and the bound is {{ __rehearse_plan.bound_s }} s, with
          a tolerance of {{ __rehearse_plan.tolerance }} s. All is restored. {{ __rehearse_file }}.html shows it.
        quiet: true

- name: Give up the claim
  hosts: directors
  gather_facts: false
  tasks:
    - name: Let other runs in
      ansible.builtin.import_tasks: tasks/unclaim.yml
