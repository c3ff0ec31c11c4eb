# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Close the sockets of PHP-FPM to all but nginx and Apache, and remove the secrets of former pools
  lvs.ha_web.ensure:
    steps: "{{ [{'file': sockets}] + __php_reloaded_steps }}"
  vars:
    sockets: "{{ {'path': '/run/php', 'state': 'directory'} | combine(__php_sockets) }}"
