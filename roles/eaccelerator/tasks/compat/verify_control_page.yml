# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Request the control page
  ansible.builtin.uri:
    url: http://127.0.0.1:{{ __eaccelerator_port }}/
    status_code: [401]
  register: __eaccelerator_page
  # A missing page is the reason for the reload below.
  failed_when: false
  check_mode: false

- name: Reload nginx if the control page is missing
  ansible.builtin.include_tasks: compat/reload_nginx.yml
  when: __eaccelerator_page.status | default(0) != 401
