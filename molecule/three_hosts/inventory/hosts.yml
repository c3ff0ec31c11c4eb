# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
all:
  children:
    directors:
      hosts: &three
        host1: {ansible_host: ha-web-three-host1, lab_number: 11}
        host2: {ansible_host: ha-web-three-host2, lab_number: 12}
        host3: {ansible_host: ha-web-three-host3, lab_number: 13}
    web: {hosts: *three}
    database: {hosts: *three}
    replicated_storage: {hosts: *three}
    outside:
      hosts:
        client: {ansible_host: ha-web-three-client, lab_number: 50}
  vars:
    ansible_connection: docker
    # All nodes share one processor: what serves goes before what deploys.
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    ha_web_address: 10.90.16.{{ lab_number }}
    ha_web_vip: 10.90.16.100
    ha_web_database_vip: 10.90.16.110
    ha_web_databases: [lab]
    ha_web_database_users:
      - {name: lab, password: "of the lab's rows", clients: [web]}
    ha_web_firewall: true
    keepalived_listen: 0
    ha_web_monitor: false
    # Each transfer of the database copies the log.
    mariadb_settings: {innodb_log_file_size: 8M}
    mariadb_galera_options: {gcache.size: 16M}
    mariadb_disk_reserve: 32
    quarantine_probation: 10
    # Beside another engine this one may stand still for seconds, which must move no VIP and eject nobody.
    ha_web_advert_interval: "{{ 0.1 if lab_soak else 1 }}"
    ha_web_virtual_services:
      - {name: web, check: {interval: "{{ 1 if lab_soak else 2 }}", timeout: "{{ 1 if lab_soak else 3 }}"}}
    mariadb_suspect_timeout: "{{ 3 if lab_soak else 5 }}"
    lab_soak: "{{ lookup('ansible.builtin.env', 'HA_WEB_SOAK') | length > 0 }}"
    lab_name: ha-web-three_hosts
    lab_subnet: 10.90.16.0/24
    lab_image: stack
    lab_memory: 2G
    packages_cache_valid_time: 31536000
