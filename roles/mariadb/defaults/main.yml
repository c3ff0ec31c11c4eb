# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
mariadb_members: "{{ ha_web_topology.database.members | default({}) }}"
mariadb_arbitrators: "{{ ha_web_topology.database.arbitrators | default({}) }}"
mariadb_vip: "{{ ha_web_topology.database.vip | default('') }}"
mariadb_databases: "{{ ha_web_topology.database.databases | default([]) }}"
mariadb_users: []
mariadb_settings: {}
mariadb_galera_options: {}
mariadb_suspect_timeout: "{{ 5 if ha_web_topology.overlay.network | default(none) else 3 }}"
mariadb_disk_reserve: 256
mariadb_join_timeout: 3600
mariadb_new_cluster: false
