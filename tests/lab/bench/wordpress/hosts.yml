# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
all:
  children:
    directors:
      hosts:
        lvs1: {ansible_host: ha-web-bench-lvs1, lab_number: 11}
    web:
      hosts:
        web1: {ansible_host: ha-web-bench-web1, lab_number: 21}
    storage:
      hosts:
        store1: {ansible_host: ha-web-bench-store1, lab_number: 31}
    database:
      hosts:
        db1: {ansible_host: ha-web-bench-db1, lab_number: 41}
    outside:
      hosts:
        client: {ansible_host: ha-web-bench-client, lab_number: 50}
  vars:
    ansible_connection: docker
    ansible_python_interpreter: /usr/bin/python3
    ha_web_address: 10.90.19.{{ lab_number }}
    ha_web_vip: 10.90.19.100
    ha_web_database_vip: 10.90.19.110
    # The benchmark leaves the one processor no idle time.
    ha_web_advert_interval: 1
    ha_web_virtual_services: [{name: web, check: {interval: 5, timeout: 5}}]
    ha_web_applications:
      - name: blog
        kind: wordpress
        source: "{{ inventory_dir }}/../../../../build/wordpress/bookworm.tar.gz"
        server_names: [www.example.test]
        administrator: {name: editor, password: of the editor, email: editor@example.test}
        cache: true
        settings: {WP_HTTP_BLOCK_EXTERNAL: true, DISABLE_WP_CRON: true}
    monitor_users: [{name: operator, password: of the lab's operator, role: operator}]
    keepalived_listen: 0
    lab_name: ha-web-bench
    lab_subnet: 10.90.19.0/24
    lab_image: stack
    lab_volumes: [/srv/ha-web/exports]
    packages_cache_valid_time: 31536000
