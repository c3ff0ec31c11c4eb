# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Its package has it start at boot, with the distribution's site.
- name: Check whether the role nginx manages this host
  ansible.builtin.stat:
    path: /etc/nginx/ha-web.d
  register: __monitor_nginx

- name: Disable nginx at boot
  ansible.builtin.systemd_service:
    name: nginx
    enabled: false
  when: not __monitor_nginx.stat.exists
