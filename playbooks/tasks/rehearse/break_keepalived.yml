# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Kill keepalived
  ansible.builtin.shell:
    cmd: date +%s.%N && systemctl kill --signal=KILL keepalived
  delegate_to: "{{ __rehearse_plan.node }}"
  register: __rehearse_kill
  changed_when: true

- name: Record the time of the fault
  ansible.builtin.set_fact:
    __rehearse_killed:
      at: "{{ __rehearse_kill.stdout_lines | first }}"
      host: "{{ __rehearse_plan.node }}"
      uncertainty_s: 0.01
