# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check the folders of PHP's sessions
  lvs.ha_web.php_sessions_info:
    pools: "{{ __php_declared.identities }}"
    store: "{{ __php_declared.folders }}"
  register: __php_sessions_checked
  when: __php_declared.folders != ''
  vars:
    # Without the version, which the host tells.
    __php_declared: "{{ lookup('lvs.ha_web.role', 'php', former_users=false) }}"
