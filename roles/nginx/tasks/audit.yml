# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Prepare nginx's configuration
  ansible.builtin.import_tasks: prepare.yml

- name: Audit nginx
  lvs.ha_web.ensure:
    steps: "{{ __nginx_steps }}"
    audit:
      commands:
        - subject: /etc/nginx/nginx.conf
          words: refused by nginx
          # If nginx is not running, nginx -t would leave an empty PID file behind.
          command: >-
            if test -e /run/nginx.pid; then nginx -t -q; else
            unshare --mount sh -c 'mount -t tmpfs none /run && nginx -t -q'; fi
      versions: [{name: nginx, command: nginx -v}]
      certificates: [/etc/nginx/nginx.conf, /etc/nginx/ha-web.d/*.conf]
  register: __nginx_audit
  no_log: true
