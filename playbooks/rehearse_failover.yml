# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: rehearse_failover}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  tags: [always]
  vars:
    works_on: "{{ groups['directors'] }}"

- name: Plan the rehearsal
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  vars_files: [vars/rehearse.yml]
  tasks:
    - name: Leave out the hosts that take no part
      ansible.builtin.meta: end_host
      when: inventory_hostname not in __rehearse_hosts

    - name: Read the host's state
      ansible.builtin.command:
        argv: [sh, -c, "{{ __rehearse_read }}"]
      register: __rehearse_state
      changed_when: false
      check_mode: false
      failed_when: false
      ignore_unreachable: true

    - name: Record the host's state and settings
      ansible.builtin.set_fact:
        __rehearse_director:
          name: "{{ inventory_hostname }}"
          words: "{{ __rehearse_state.stdout | default(none) }}"
          preempt: "{{ keepalived_preempt | default(true) | bool }}"
          power_off: "{{ rehearse_power_off | default('') }}"
          power_on: "{{ rehearse_power_on | default('') }}"

    - name: Plan the fault
      ansible.builtin.set_fact:
        ha_web_rehearsal: "{{ ha_web_topology | lvs.ha_web.rehearsal_plan(own, directors, __rehearse_options) }}"
      vars:
        own: "{{ groups | combine({'outside': ha_web_topology.groups.outside}) }}"
        directors: "{{ __rehearse_hosts | map('extract', hostvars) | selectattr('__rehearse_director', 'defined')
          | map(attribute='__rehearse_director') }}"
      run_once: true

    - name: Check that the rehearsal is possible and safe
      lvs.ha_web.assert:
        that: ha_web_rehearsal.errors | length == 0
        fail_msg: "Nothing was broken.\n{{ ha_web_rehearsal.errors | join('\n') }}"
      run_once: true

    - name: Check that the cluster's data can do without the host
      ansible.builtin.include_tasks: tasks/check_redundancy.yml
      when: ha_web_rehearsal.kill != 'keepalived' and inventory_hostname == ha_web_rehearsal.node

    - name: Wait until the floating address has followed the master
      ansible.builtin.include_role:
        name: lvs.ha_web.floating_address
        tasks_from: wait
      vars:
        __floating_address_action: arrive
        __prepared: true
      when: ha_web_topology.overlay.floating_address is truthy and inventory_hostname == ha_web_rehearsal.director

    - name: Check that the report can be written
      run_once: true
      delegate_to: localhost
      become: false
      check_mode: false
      block:
        - name: Create the report directory
          ansible.builtin.file:
            path: "{{ __rehearse_out }}"
            state: directory
            mode: "0755"
          when: __rehearse_out is not directory

        - name: Write a test file
          ansible.builtin.tempfile:
            path: "{{ __rehearse_out }}"
            prefix: .
          register: __rehearse_written
          changed_when: false

        - name: Remove the test file
          ansible.builtin.file:
            path: "{{ __rehearse_written.path }}"
            state: absent
          changed_when: false
      rescue:
        - name: Fail if the report cannot be written
          lvs.ha_web.fail:
            msg: >-
              Nothing was broken. The report cannot be written to {{ __rehearse_out }}: {{ ansible_failed_result.msg }}
              Choose another folder with rehearse_out.

    - name: Show the plan
      ansible.builtin.debug:
        msg: "{{ report | lvs.ha_web.readable }}"
      vars:
        report: "{{ ha_web_rehearsal.warning }}{{ '\nIn check mode nothing is broken.' if ansible_check_mode else '' }}"
      run_once: true
      when: __rehearse_confirmed or ansible_check_mode

    - name: Ask for confirmation
      ansible.builtin.pause:
        prompt: "{{ ha_web_rehearsal.warning }}\nType yes to go on"
      register: __rehearse_answer
      run_once: true
      when: not __rehearse_confirmed and not ansible_check_mode

    - name: Check the confirmation
      lvs.ha_web.assert:
        that: __rehearse_answer.user_input | default('') | trim | lower == 'yes'
        fail_msg: |-
          Nothing was broken: the rehearsal was not confirmed. Without a terminal, confirm by -e rehearse_confirm=true:
          {{ ha_web_rehearsal.warning }}
      run_once: true
      when: not __rehearse_confirmed and not ansible_check_mode

    - name: Claim the cluster
      ansible.builtin.import_tasks: tasks/claim.yml

    - name: Select the probe host
      ansible.builtin.add_host:
        name: "{{ ha_web_rehearsal.probe }}"
        groups: [ha_web_rehearsal_probe]
      changed_when: false
      when: not ansible_check_mode

- name: Inject the fault, and recover
  hosts: "{{ ['ha_web_rehearsal_probe'] | select('in', groups) }}"
  gather_facts: false
  vars_files: [vars/rehearse.yml]
  vars:
    __rehearse_plan: "{{ hostvars[ha_web_topology.groups.directors | first].ha_web_rehearsal }}"
  tasks:
    - name: Start the probe
      ansible.builtin.include_tasks: tasks/rehearse/begin.yml

    # Errors are reported at the end. An unreachable host must not end the play: it would stay broken.
    - name: Inject the fault
      ignore_unreachable: true
      block:
        - name: Check that the service is healthy
          ansible.builtin.include_tasks: tasks/rehearse/settle.yml
          vars:
            __rehearse_more_s: "{{ __rehearse_plan.baseline_s }}"
            __rehearse_quiet_s: "{{ __rehearse_plan.baseline_s }}"

        - name: Record that recovery is needed
          ansible.builtin.set_fact:
            __rehearse_broken: true

        - name: Inject the fault
          ansible.builtin.include_tasks: tasks/rehearse/break_{{ __rehearse_plan.kill }}.yml

        - name: Wait until the service is healthy again
          ansible.builtin.include_tasks: tasks/rehearse/settle.yml
          vars:
            # With the second that some faults are announced before.
            __rehearse_more_s: "{{ 1 + __rehearse_plan.bound_s + __rehearse_plan.timeout + __rehearse_plan.settle_s }}"
            __rehearse_quiet_s: "{{ __rehearse_plan.settle_s }}"

        - name: Check the takeover
          ansible.builtin.include_tasks: tasks/rehearse/check_takeover.yml
          # A keepalived that was only killed is back at once.
          when: __rehearse_plan.kill != 'keepalived' and __rehearse_plan.heir | length > 0
      rescue:
        - name: Record the error
          ansible.builtin.set_fact:
            __rehearse_trouble: "{{ __rehearse_trouble + [__rehearse_failed] }}"

    - name: Undo the fault
      when: __rehearse_broken
      ignore_unreachable: true
      block:
        - name: Undo the fault
          ansible.builtin.include_tasks: tasks/rehearse/restore_{{ __rehearse_plan.kill }}.yml

        - name: Wait for the directors to recover
          ansible.builtin.include_tasks: tasks/rehearse/wait_for_recovery.yml

        - name: Check that the service stays healthy
          ansible.builtin.include_tasks: tasks/rehearse/settle.yml
          vars:
            __rehearse_more_s: "{{ __rehearse_plan.settle_s }}"
            __rehearse_quiet_s: "{{ __rehearse_plan.settle_s }}"
      rescue:
        - name: Record the error
          ansible.builtin.set_fact:
            __rehearse_trouble: "{{ __rehearse_trouble + ['The recovery failed. ' ~ __rehearse_failed] }}"

    - name: Stop the probe
      ansible.builtin.include_tasks: tasks/rehearse/end.yml

    - name: Write the report
      ansible.builtin.include_tasks: tasks/rehearse/report.yml
      when: __rehearse_killed is defined

    - name: Fail if a step has failed
      lvs.ha_web.fail:
        msg: "{{ __rehearse_trouble | join('\n') }}"
      when: __rehearse_trouble | length > 0

    - name: Check the outage against its bound
      lvs.ha_web.assert:
        that: __rehearse_seen.report.verdict == 'held'
        fail_msg: >-
          The outage was {{ __rehearse_seen.report.outage_s }} s, and the bound is {{ __rehearse_plan.bound_s }} s, with
          a tolerance of {{ __rehearse_plan.tolerance }} s. All is restored. {{ __rehearse_file }}.html shows it.

- name: Finish the rehearsal
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  tasks:
    - name: Leave out the hosts that took no part
      ansible.builtin.meta: end_host
      when: __rehearse_director is not defined

    - name: Release the claim
      ansible.builtin.import_tasks: tasks/release_claim.yml

    - name: Wait until the host's data has caught up
      ansible.builtin.include_tasks: tasks/wait_for_redundancy.yml
      when: inventory_hostname == ha_web_rehearsal.node and ha_web_rehearsal.kill != 'keepalived'
