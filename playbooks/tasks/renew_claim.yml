# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Renews the claim of claim.yml, which also begins with this. Stops where another run has it.
---
- name: Ask the directors
  run_once: true
  vars:
    # All runs ask in one order, so the first director decides between two that begin together.
    directors: "{{ ansible_play_batch | map('extract', hostvars, ['ha_web_topology', 'groups', 'directors']) | flatten
      | unique | sort }}"
    holders: "{{ ha_web_claim.results | default([]) | selectattr('holder', 'defined') | selectattr('holder') }}"
  block:
    - name: Claim the cluster for this run
      lvs.ha_web.claim:
        seconds: "{{ __claim_seconds | default(omit) }}"
      delegate_to: "{{ item }}"
      loop: "{{ ha_web_claimed_on | default(directors) | reject('in', ha_web_unreachable | default([])) }}"
      loop_control:
        break_when: ha_web_claim.holder | default({}) | length > 0
      register: ha_web_claim
      # A director that is off keeps nobody from deploying.
      ignore_unreachable: true
      # Otherwise one unreachable host ends the play for all.
      ignore_errors: true

    - name: Check that no other run has claimed the cluster
      lvs.ha_web.assert:
        that: holders | length == 0
        fail_msg: "{{ holders[-1].msg | default('') }}"
      any_errors_fatal: true
