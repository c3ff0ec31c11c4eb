# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Claims the cluster for this run on its directors, whatever the limit, or renews that. Stops where another run has it.
---
- name: Claim the cluster
  ansible.builtin.import_tasks: renew_claim.yml

- name: Record the directors that hold the claim
  ansible.builtin.set_fact:
    ha_web_claimed_on: "{{ ha_web_claimed_on | default(answered) }}"
  vars:
    answered: "{{ ha_web_claim.results | default([]) | selectattr('holder', 'defined') | map(attribute='item') }}"
  run_once: true

- name: Check that a director holds the claim
  lvs.ha_web.assert:
    that: ha_web_claimed_on | length > 0
    fail_msg: No director holds the claim of this run. Make sure that nobody else changes the cluster now.
    warn: true
  run_once: true
