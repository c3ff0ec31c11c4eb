# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Wait until each director is in its initial state
  ansible.builtin.command:
    argv: [sh, -c, "{{ __rehearse_read }}"]
  delegate_to: "{{ item }}"
  loop: "{{ __rehearse_plan.directors }}"
  register: __rehearse_after
  until: __rehearse_after.stdout | default('') | lvs.ha_web.rehearsal_difference(__rehearse_plan, item) == ''
  retries: "{{ __rehearse_plan.return_s | int }}"
  delay: 1
  changed_when: false
  failed_when: false

- name: Record the directors' state
  ansible.builtin.set_fact:
    __rehearse_words: "{{ dict(report | map(attribute='item') | zip(report | map(attribute='stdout'))) }}"
  vars:
    report: "{{ __rehearse_after.results | selectattr('stdout', 'defined') }}"

- name: Check that each director is in its initial state
  lvs.ha_web.assert:
    that: differences | trim | length == 0
    fail_msg: "{{ __rehearse_plan.return_s | int }} s later the directors have not recovered: {{ differences | trim }}"
  vars:
    differences: |
      {% for name in __rehearse_plan.directors %}
      {{ __rehearse_words[name] | default('') | lvs.ha_web.rehearsal_difference(__rehearse_plan, name) }}
      {% endfor %}
