# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Three hosts that do everything. The client also holds the repository, and is a filer that squashes root.
---
all:
  children:
    directors:
      hosts: &three
        host1: {ansible_host: ha-web-backups-host1, lab_number: 11}
        host2: {ansible_host: ha-web-backups-host2, lab_number: 12}
        host3: {ansible_host: ha-web-backups-host3, lab_number: 13}
    web: {hosts: *three}
    database: {hosts: *three}
    replicated_storage: {hosts: *three}
    outside:
      hosts:
        client: {ansible_host: ha-web-backups-client, lab_number: 50, lab_image: stack}
  vars:
    ansible_connection: docker
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    ha_web_address: 10.90.23.{{ lab_number }}
    ha_web_vip: 10.90.23.100
    ha_web_database_vip: 10.90.23.110
    ha_web_databases: [aside]
    ha_web_shares:
      - {name: scans, server: 10.90.23.50, path: /scans}
    ha_web_applications:
      - name: blog
        kind: wordpress
        server_names: [blog.example.test]
        administrator: {name: editor, password: "the lab's editor", email: editor@example.test}
        settings: {WP_HTTP_BLOCK_EXTERNAL: true}
        # It would write rows between a backup and their checksums.
        tasks: [{name: cron, enabled: false}]
    ha_web_firewall: true
    keepalived_listen: 0
    mariadb_settings: {innodb_buffer_pool_size: 128M, innodb_log_file_size: 8M}
    mariadb_galera_options: {gcache.size: 16M}
    # All nodes share one processor, on which restic and apt must move no VIP and eject nobody.
    mariadb_suspect_timeout: 15
    ha_web_advert_interval: 2
    ha_web_virtual_services:
      - {name: web, check: {interval: 3, timeout: 10}}
    lab_name: ha-web-backups
    lab_subnet: 10.90.23.0/24
    lab_image: stack
    lab_volumes: [/srv]
    packages_cache_valid_time: 31536000
