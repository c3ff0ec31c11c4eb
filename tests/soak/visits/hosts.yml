# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Also the site of make bench-visits.
---
all:
  children:
    directors:
      hosts: &three
        host1: {ansible_host: ha-web-visits-host1, lab_number: 11}
        host2: {ansible_host: ha-web-visits-host2, lab_number: 12}
        host3: {ansible_host: ha-web-visits-host3, lab_number: 13}
    web: {hosts: *three}
    database: {hosts: *three}
    replicated_storage: {hosts: *three}
    outside:
      hosts:
        client: {ansible_host: ha-web-visits-client, lab_number: 50}
        plain: {ansible_host: ha-web-visits-plain, lab_number: 60}
  vars:
    ansible_connection: docker
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    ha_web_address: 10.90.37.{{ lab_number }}
    ha_web_vip: 10.90.37.100
    ha_web_database_vip: 10.90.37.110
    ha_web_firewall: true
    # All hosts and their visitors share one processor.
    ha_web_advert_interval: 1
    ha_web_virtual_services:
      - {name: web, check: {interval: 2, timeout: 3}}
      - {name: web-tls, ports: [443], check: {type: https, path: /health, interval: 2, timeout: 3}}
    mariadb_suspect_timeout: 5
    # lab.visited_site adds its source and count.php.
    ha_web_applications:
      - name: blog
        kind: wordpress
        url: http://blog.example.test
        administrator: {name: editor, password: "the lab's editor", email: editor@example.test}
        sessions: true
        cache: true
        settings: {WP_HTTP_BLOCK_EXTERNAL: true}
    nginx_sites:
      - name: blog
        redirect: false
        tls:
          certificate: /etc/ssl/certs/ssl-cert-snakeoil.pem
          key: /etc/ssl/private/ssl-cert-snakeoil.key
          remote: true
    monitor_users: [{name: operator, password: of the lab's operator, role: operator}]
    # Each transfer of the database copies the log.
    mariadb_settings: {innodb_log_file_size: 8M}
    mariadb_galera_options: {gcache.size: 16M}
    keepalived_listen: 0
    lab_name: ha-web-visits
    lab_subnet: 10.90.37.0/24
    lab_image: stack
    lab_memory: 2G
    # Beside Docker's overlay. A power loss would shut down the file system of a mount at the bricks' own folder.
    lab_volumes: [/srv/ha-web, /var/www]
    packages_cache_valid_time: 31536000
