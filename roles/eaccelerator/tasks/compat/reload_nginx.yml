# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Reload nginx
  ansible.builtin.systemd_service:
    name: nginx
    state: reloaded

- name: Request the control page again
  ansible.builtin.uri:
    url: http://127.0.0.1:{{ __eaccelerator_port }}/
    status_code: [401]
  register: __eaccelerator_again
  # The next task reports the failure, with its remedy.
  failed_when: false
  until: __eaccelerator_again.status | default(0) == 401
  retries: 5
  delay: 1

- name: Check that nginx serves the control page
  lvs.ha_web.assert:
    that: __eaccelerator_again.status | default(0) == 401
    fail_msg: >-
      nginx of {{ inventory_hostname }} does not serve the control page at 127.0.0.1:{{ __eaccelerator_port }}:
      {{ __eaccelerator_again.msg | default('no answer') }}. If something else listens there, choose another
      ha_web_eaccelerator_port. See /var/log/nginx/error.log.
