# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Cut the power
  ansible.builtin.shell:
    cmd: |
      date +%s.%N
      ( {{ __rehearse_plan.power_off }}
      ) >&2 || exit 1
      date +%s.%N
    chdir: "{{ __rehearse_here }}"
  delegate_to: localhost
  become: false
  register: __rehearse_cut
  changed_when: true
  when: __rehearse_plan.power_off | length > 0

- name: Force a reboot by SysRq in one second
  ansible.builtin.shell:
    cmd: |
      set -e
      systemd-run --quiet --collect --unit=ha-web-rehearsal-crash --on-active=1 --timer-property=AccuracySec=10ms \
        sh -c 'echo 1 >/proc/sys/kernel/sysrq; echo b >/proc/sysrq-trigger'
      date +%s.%N
  delegate_to: "{{ __rehearse_plan.node }}"
  register: __rehearse_crash
  changed_when: true
  when: __rehearse_plan.power_off | length == 0

- name: Record the time of the fault
  ansible.builtin.set_fact:
    __rehearse_killed: "{{ cut if __rehearse_plan.power_off else crashed }}"
  vars:
    times: "{{ __rehearse_cut.stdout_lines | default([0, 0]) | map('float') }}"
    cut: "{{ {'at': times | sum / 2, 'host': '', 'uncertainty_s': (times | max - times | min) / 2} }}"
    crashed: "{{ {'at': __rehearse_crash.stdout | default(0) | float + 1, 'host': __rehearse_plan.node,
      'uncertainty_s': 0.05} }}"
