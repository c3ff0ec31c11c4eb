# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Collect the hosts' address events
  ansible.builtin.shell:
    cmd: |
      cat {{ __rehearse_folder }}/watch 2>/dev/null
      systemctl stop {{ __rehearse_watch }} 2>/dev/null
      systemctl is-active --quiet ha-web-rehearsal-down || rm -rf {{ __rehearse_folder }}
  delegate_to: "{{ item }}"
  loop: "{{ __rehearse_plan.hosts }}"
  register: __rehearse_watched
  changed_when: false
  failed_when: false
  ignore_unreachable: true

- name: Stop the probe
  ansible.builtin.include_tasks: ../probe_stop.yml
