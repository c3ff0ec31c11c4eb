# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# One host that does everything, and one for its copy. The client is also CA, mail provider and backup server.
---
all:
  children:
    directors:
      hosts: &one
        live: {ansible_host: ha-web-copies-live, lab_number: 11}
    web: {hosts: *one}
    database: {hosts: *one}
    replicated_storage: {hosts: *one}
    spare:
      hosts:
        staging: {ansible_host: ha-web-copies-staging, lab_number: 13}
    outside:
      hosts:
        client: {ansible_host: ha-web-copies-client, lab_number: 50}
  vars:
    ansible_connection: docker
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    ha_web_address: 10.90.43.{{ lab_number }}
    ha_web_vip: 10.90.43.100
    ha_web_database_vip: 10.90.43.110
    ha_web_applications:
      - name: blog
        kind: wordpress
        server_names: [blog.example.test]
        tls: acme
        administrator: {name: editor, password: "the lab's editor", email: editor@example.test}
        settings: {WP_HTTP_BLOCK_EXTERNAL: true}
        tasks:
          - name: report
            schedule: "* * * * *"
            command: php -r 'require "wp-load.php"; wp_mail("ops@example.test", "Task of " . gethostname(), "Hello");'
    monitor_heartbeat: {url: "http://10.90.43.50:8000/", interval: 15}
    ha_web_firewall: true
    ha_web_advert_interval: 1
    keepalived_listen: 0
    mariadb_settings: {innodb_buffer_pool_size: 128M, innodb_log_file_size: 8M}
    mariadb_galera_options: {gcache.size: 16M}
    lab_name: ha-web-copies
    lab_subnet: 10.90.43.0/24
    lab_image: stack
    lab_volumes: [/srv]
    packages_cache_valid_time: 31536000
