# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Claims the cluster for this run on its directors, whatever the limit, or renews that. Stops where another run has it.
---
- name: Claim the cluster
  vars:
    claimant: "{{ ansible_play_batch | select('in', ha_web_topology.groups.all + [inventory_hostname]) | first }}"
    answers: "{{ hostvars[claimant].ha_web_claim.results | default([]) | selectattr('holder', 'defined') }}"
  block:
    - name: Claim the cluster for this run
      lvs.ha_web.claim:
      delegate_to: "{{ item }}"
      # All runs ask in one order, so the first director decides between two that begin together.
      loop: "{{ ha_web_claimed_on | default(ha_web_topology.groups.directors | sort) if inventory_hostname == claimant
        else [] }}"
      loop_control:
        break_when: ha_web_claim.holder | default({}) | length > 0
      register: ha_web_claim
      # A director that is off keeps nobody from deploying.
      ignore_unreachable: true
      # Otherwise one unreachable host ends the play for all.
      ignore_errors: true

    - name: Fail if another run has claimed the cluster
      ansible.builtin.fail:
        msg: "{{ answers[-1].msg }}"
      any_errors_fatal: true
      when: inventory_hostname == claimant and answers | selectattr('holder') | length > 0

    - name: Warn if no director holds the claim
      ansible.builtin.debug:
        msg: "WARNING: no director holds the claim of this run. Make sure that nobody else changes the cluster now."
      when: inventory_hostname == claimant and answers | length == 0 and ha_web_claimed_on | default(none) != []

    - name: Record the directors that hold the claim
      ansible.builtin.set_fact:
        ha_web_claimed_on: "{{ answers | map(attribute='item') }}"
      when: ha_web_claimed_on is not defined
