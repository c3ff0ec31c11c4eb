# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Start keepalived unless systemd already has
  ansible.builtin.shell:
    cmd: |
      set -e
      systemctl start keepalived
      date --date="$(systemctl show --property=ActiveEnterTimestamp --value --timestamp=us+utc keepalived)" +%s.%N
  delegate_to: "{{ __rehearse_plan.director }}"
  register: __rehearse_start
  changed_when: false

- name: Record the time of the recovery
  ansible.builtin.set_fact:
    __rehearse_restored:
      at: "{{ __rehearse_start.stdout_lines | last }}"
      host: "{{ __rehearse_plan.director }}"
      uncertainty_s: 0.01
