# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Lets the next run begin. Without this it would wait for the claim to end, unless it starts on this controller.
---
- name: Release the claim on the cluster
  lvs.ha_web.claim:
    state: absent
  delegate_to: "{{ item }}"
  loop: "{{ ha_web_claimed_on | default([]) | reverse }}"
  register: ha_web_unclaimed
  # A claim that stays on a director ends by itself.
  ignore_unreachable: true
  # Otherwise one unreachable host ends the play for all.
  ignore_errors: true
  run_once: true
