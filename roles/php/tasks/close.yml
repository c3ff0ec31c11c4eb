# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Close the sockets of PHP-FPM to all but nginx and Apache
  lvs.ha_web.ensure:
    steps:
      - file: "{{ {'path': '/run/php', 'state': 'directory'} | combine(__php_sockets) }}"
