# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check for the monitor's Prometheus
  ansible.builtin.stat:
    path: "{{ __monitor_prometheus_unit }}"
  register: __monitor_former

- name: Stop and disable Prometheus
  ansible.builtin.systemd_service:
    name: prometheus
    state: stopped
    enabled: false
  when: __monitor_former.stat.exists
