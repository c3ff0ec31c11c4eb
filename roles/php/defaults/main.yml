# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
php_version: ""
php_extensions: []
php_settings: {}
php_cli_settings: {}
php_pools:
  - name: www
php_sessions: {}
php_memory_max: 0
