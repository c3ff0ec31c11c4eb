# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# A database of three hosts behind a small site. db2 has the second Debian release.
---
all:
  children:
    directors:
      hosts:
        lvs1: {ansible_host: ha-web-database-lvs1, lab_number: 11}
    web:
      hosts:
        web1: {ansible_host: ha-web-database-web1, lab_number: 21}
    database:
      hosts:
        db1: {ansible_host: ha-web-database-db1, lab_number: 31}
        db2: {ansible_host: ha-web-database-db2, lab_number: 32}
        db3: {ansible_host: ha-web-database-db3, lab_number: 33}
    outside:
      hosts:
        client: {ansible_host: ha-web-database-client, lab_number: 50}
  vars:
    ansible_connection: docker
    # All nodes share one processor: what serves goes before what deploys.
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    ha_web_address: 10.90.15.{{ lab_number }}
    ha_web_vip: 10.90.15.100
    ha_web_database_vip: 10.90.15.110
    ha_web_databases: [lab]
    ha_web_database_users:
      - {name: lab, password: "of the lab's rows", clients: [client, database, web]}
    ha_web_firewall: true
    ha_web_monitor: false
    keepalived_listen: 0
    # All members share one machine's memory, and each transfer copies the log.
    mariadb_settings: {innodb_buffer_pool_size: 32M, innodb_log_file_size: 8M}
    mariadb_galera_options: {gcache.size: 16M}
    # Beside another engine this one may stand still for a second, which must move no VIP and evict no member.
    ha_web_advert_interval: "{{ 0.1 if lab_soak else 1 }}"
    mariadb_suspect_timeout: "{{ 3 if lab_soak else 5 }}"
    lab_soak: "{{ lookup('ansible.builtin.env', 'HA_WEB_SOAK') | length > 0 }}"
    mariadb_disk_reserve: 32
    lab_name: ha-web-database
    lab_networks:
      - {name: ha-web-database, subnets: [10.90.15.0/24]}
    lab_interfaces:
      - {name: ha-web-database, ipv4_address: "{{ ha_web_address }}"}
    lab_image: stack
    packages_cache_valid_time: 31536000
