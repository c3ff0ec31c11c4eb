# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
all:
  children:
    directors:
      hosts:
        lvs1: {ansible_host: ha-web-kinds-lvs1, lab_number: 11}
    web:
      hosts:
        web1: {ansible_host: ha-web-kinds-web1, lab_number: 21}
        web2: {ansible_host: ha-web-kinds-web2, lab_number: 22}
        web3: {ansible_host: ha-web-kinds-web3, lab_number: 23}
    storage:
      hosts:
        store1: {ansible_host: ha-web-kinds-store1, lab_number: 31}
    database:
      hosts:
        db1: {ansible_host: ha-web-kinds-db1, lab_number: 41}
    spare:
      hosts:
        web5: {ansible_host: ha-web-kinds-web5, lab_number: 25}
    outside:
      hosts:
        client: {ansible_host: ha-web-kinds-client, lab_number: 50}
  vars:
    ansible_connection: docker
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    ha_web_address: 10.90.18.{{ lab_number }}
    ha_web_vip: 10.90.18.100
    ha_web_database_vip: 10.90.18.110
    ha_web_monitor: false
    ha_web_firewall: true
    ha_web_advert_interval: 1
    ha_web_reload_in_turn: false
    keepalived_listen: 0
    mariadb_settings: {innodb_buffer_pool_size: 64M}
    ha_web_mail_relay: false
    lab_name: ha-web-kinds
    lab_subnet: 10.90.18.0/24
    lab_image: stack
    lab_volumes: [/srv/ha-web/exports]
    packages_cache_valid_time: 31536000
