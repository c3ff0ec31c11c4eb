# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Restore the power
  ansible.builtin.shell:
    cmd: |
      date +%s.%N
      ( {{ __rehearse_plan.power_on }}
      ) >&2 || exit 1
      date +%s.%N
    chdir: "{{ __rehearse_here }}"
  delegate_to: localhost
  become: false
  register: __rehearse_powered
  changed_when: true
  when: __rehearse_plan.power_on | length > 0

- name: Wait until the host has booted
  ansible.builtin.wait_for_connection:
    delay: "{{ 0 if __rehearse_plan.power_on else 5 }}"
    timeout: "{{ __rehearse_plan.return_s | int }}"
  delegate_to: "{{ __rehearse_plan.node }}"

- name: Read the boot time
  ansible.builtin.command:
    argv: [sh, -c, 'date --date="$(uptime --since)" +%s']
  delegate_to: "{{ __rehearse_plan.node }}"
  register: __rehearse_up
  changed_when: false
  when: __rehearse_plan.power_on | length == 0

- name: Record the time of the recovery
  ansible.builtin.set_fact:
    __rehearse_restored: "{{ powered if __rehearse_plan.power_on else booted }}"
  vars:
    times: "{{ __rehearse_powered.stdout_lines | default([0, 0]) | map('float') }}"
    powered: "{{ {'at': times | sum / 2, 'host': '', 'uncertainty_s': (times | max - times | min) / 2} }}"
    booted: "{{ {'at': __rehearse_up.stdout | default(0), 'host': __rehearse_plan.node, 'uncertainty_s': 1.0} }}"
