# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Hosts with even numbers have the second Debian release.
---
all:
  children:
    directors:
      hosts:
        lvs1: {ansible_host: ha-web-replicated-lvs1, lab_number: 11}
    web:
      hosts:
        web1: {ansible_host: ha-web-replicated-web1, lab_number: 21}
        web2: {ansible_host: ha-web-replicated-web2, lab_number: 22}
    storage:
      hosts:
        store1: {ansible_host: ha-web-replicated-store1, lab_number: 31}
    spare:
      hosts:
        store2: {ansible_host: ha-web-replicated-store2, lab_number: 32}
        store3: {ansible_host: ha-web-replicated-store3, lab_number: 33, lab_image: bare}
        store4: {ansible_host: ha-web-replicated-store4, lab_number: 34}
        store5: {ansible_host: ha-web-replicated-store5, lab_number: 35}
    outside:
      hosts:
        client: {ansible_host: ha-web-replicated-client, lab_number: 50}
  vars:
    ansible_connection: docker
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    ha_web_address: 10.90.17.{{ lab_number }}
    ha_web_vip: 10.90.17.100
    ha_web_monitor: false
    keepalived_listen: 0
    php_sessions: {store: shared}
    lab_name: ha-web-replicated
    lab_subnet: 10.90.17.0/24
    lab_image: stack
    lab_volumes: [/srv]
    packages_cache_valid_time: 31536000
