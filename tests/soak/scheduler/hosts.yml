# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
all:
  children:
    directors:
      hosts: &three
        host1: {ansible_host: ha-web-tasks-host1, lab_number: 11}
        host2: {ansible_host: ha-web-tasks-host2, lab_number: 12}
        host3: {ansible_host: ha-web-tasks-host3, lab_number: 13}
    web: {hosts: *three}
    database: {hosts: *three}
    replicated_storage: {hosts: *three}
    outside:
      hosts:
        client: {ansible_host: ha-web-tasks-client, lab_number: 50}
  vars:
    ansible_connection: docker
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    ha_web_address: 10.90.31.{{ lab_number }}
    ha_web_vip: 10.90.31.100
    ha_web_database_vip: 10.90.31.110
    ha_web_shares: []
    ha_web_advert_interval: 1
    ha_web_reload_in_turn: false
    ha_web_virtual_services: [{name: web, check: {interval: 2, timeout: 3}}]
    keepalived_listen: 0
    mariadb_settings: {innodb_buffer_pool_size: 64M, innodb_log_file_size: 8M}
    mariadb_galera_options: {gcache.size: 16M}
    mariadb_suspect_timeout: 5
    lab_name: ha-web-tasks
    lab_subnet: 10.90.31.0/24
    lab_image: stack
    lab_volumes: [/srv/ha-web/bricks]
    packages_cache_valid_time: 31536000
