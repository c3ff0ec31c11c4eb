# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the version of GlusterFS
  ansible.builtin.import_role:
    name: lvs.ha_web.packages
    tasks_from: version
  vars:
    __packages_name: glusterfs-client

- name: Check that GlusterFS bears the signals of slow logs
  lvs.ha_web.assert:
    that: (__packages_version.stdout or '0') is version('11', '>=')
    fail_msg: >-
      With GlusterFS before 11, the slow log deadlocks requests that wait for a session or another lock. Remove
      slow_log_timeout from these php_pools: {{ __php_config.slow_logs_on_glusterfs | join(', ') }}.
    warn: true
