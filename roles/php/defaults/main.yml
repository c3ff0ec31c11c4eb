# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
php_version: ""
php_extensions: []
php_settings: {}
php_cli_settings: {}
php_pools:
  - name: www
php_sessions:
  store: "{{ lookup('lvs.ha_web.role', 'application').sessions if ha_web_applications is defined else 'files' }}"
