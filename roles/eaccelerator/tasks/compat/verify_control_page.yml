# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Request the control page
  ansible.builtin.uri: &page
    url: http://127.0.0.1:{{ __eaccelerator_port }}/
    status_code: [401]
  register: __eaccelerator_page
  failed_when: false
  check_mode: false

- name: Reload nginx if the control page is missing
  when: __eaccelerator_page.status | default(0) != 401
  block:
    - name: Reload nginx
      ansible.builtin.systemd_service:
        name: nginx
        state: reloaded

    - name: Request the control page again
      ansible.builtin.uri: *page
      register: __eaccelerator_again
      failed_when: false
      until: __eaccelerator_again.status | default(0) == 401
      retries: 5
      delay: 1

    - name: Check that nginx serves the control page
      ansible.builtin.assert:
        that: __eaccelerator_again.status | default(0) == 401
        fail_msg: >-
          nginx of {{ inventory_hostname }} does not serve the control page at 127.0.0.1:{{ __eaccelerator_port }}:
          {{ __eaccelerator_again.msg | default('no answer') }}. If something else listens there, choose another
          ha_web_eaccelerator_port. See /var/log/nginx/error.log.
        quiet: true
