# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Wait until the host can be reached
  ansible.builtin.wait_for_connection:
    timeout: "{{ (__rehearse_plan.down_s + 120) | int }}"
  delegate_to: "{{ __rehearse_plan.node }}"

- name: Restore the link
  ansible.builtin.shell:
    cmd: |
      set -e
      systemctl stop ha-web-rehearsal-down 2>/dev/null || true
      sh {{ __rehearse_folder }}/restore
      cat {{ __rehearse_folder }}/down {{ __rehearse_folder }}/up
  delegate_to: "{{ __rehearse_plan.node }}"
  register: __rehearse_up
  changed_when: true

- name: Record the time of the recovery
  ansible.builtin.set_fact:
    __rehearse_killed: "{{ {'at': __rehearse_up.stdout_lines | first} | combine(where) }}"
    __rehearse_restored: "{{ {'at': __rehearse_up.stdout_lines | last} | combine(where) }}"
  vars:
    where: {host: "{{ __rehearse_plan.node }}", uncertainty_s: 0.01}
