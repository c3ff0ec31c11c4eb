# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The site of make wordpress.
---
all:
  children:
    directors:
      hosts: &three
        host1: {ansible_host: ha-web-wordpress-host1, ha_web_address: 10.88.1.11}
        host2: {ansible_host: ha-web-wordpress-host2, ha_web_address: 10.88.1.12}
        host3: {ansible_host: ha-web-wordpress-host3, ha_web_address: 10.88.1.13}
    web: {hosts: *three}
    database: {hosts: *three}
    replicated_storage: {hosts: *three}
    outside:
      hosts:
        client: {ansible_host: ha-web-wordpress-client, ha_web_address: 10.88.1.50}
  vars:
    ha_web_vip: 10.88.1.100
    ha_web_database_vip: 10.88.1.110
    ha_web_firewall: true
    ha_web_applications:
      - name: blog
        kind: wordpress
        source: "{{ [inventory_dir, '../../build/wordpress/bookworm.tar.gz'] | path_join }}"
        administrator: {name: editor, password: "the lab's editor", email: editor@example.org}
        # A port of this machine leads to the VIP, and nothing leads out of the lab.
        url: "{{ lab_url | default('http://' ~ ha_web_vip) }}"
        settings: {WP_HTTP_BLOCK_EXTERNAL: true}
    # The monitor by a port of this machine.
    monitor_names: [127.0.0.1]
    ha_web_mail_relay: false
    # A container sees the engine's memory, and each transfer of the database copies the log.
    mariadb_settings: {innodb_buffer_pool_size: 128M, innodb_log_file_size: 8M}
    mariadb_galera_options: {gcache.size: 16M}
    ansible_connection: docker
    # All nodes share one processor: what serves goes before what deploys.
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    lab_name: ha-web-wordpress
    lab_subnet: 10.88.1.0/24
    lab_image: stack
    # The image holds the packages: no need to look for newer ones.
    packages_cache_valid_time: 31536000
