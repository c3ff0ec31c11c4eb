# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check the folders of PHP's sessions
  lvs.ha_web.php_sessions_info:
    pools: "{{ __php_identities }}"
    store: "{{ __php_store }}"
  register: __php_sessions_checked
  when: __php_store in ['files', 'shared']
