# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# A start that fails is repeated by systemd, and one that is not safe waits: neither ends by itself.
- name: Wait until the member is synced; a transfer of all data takes long
  lvs.ha_web.galera_info:
    host: "{{ inventory_hostname }}"
    wait: 10
  register: __mariadb_joined
  until: __mariadb_joined is failed or __mariadb_joined.synced or __mariadb_joined.stuck | length > 0
  retries: "{{ mariadb_join_timeout | int // 10 }}"
  delay: 0
  # The next task says why.
  ignore_errors: true

- name: Check that the member has joined
  lvs.ha_web.assert:
    that: __mariadb_joined.synced | default(false)
    fail_msg: "{{ inventory_hostname }} has not joined the database: {{ reason }} See journalctl --unit=mariadb there."
  vars:
    reason: "{{ __mariadb_joined.stuck | default(__mariadb_joined.msg)
      or 'it is still at it after mariadb_join_timeout. Run this again later.' }}"
