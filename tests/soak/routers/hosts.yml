# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# A cluster with monitor and firewall, and two hosts that belong to it only while a virtual router names them.
---
all:
  children:
    directors:
      hosts:
        lvs1: {ansible_host: ha-web-routers-lvs1, lab_number: 11}
        lvs2: {ansible_host: ha-web-routers-lvs2, lab_number: 12}
    web:
      hosts:
        web1: {ansible_host: ha-web-routers-web1, lab_number: 21}
    cache:
      hosts:
        cache1: {ansible_host: ha-web-routers-cache1, lab_number: 31}
        cache2: {ansible_host: ha-web-routers-cache2, lab_number: 32}
    outside:
      hosts:
        client: {ansible_host: ha-web-routers-client, lab_number: 50}
  vars:
    ansible_connection: docker
    # All nodes share one processor: what serves goes before what deploys.
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    ha_web_address: 10.90.14.{{ lab_number }}
    ha_web_vip: 10.90.14.100
    # Nobody takes the time of a failover here.
    ha_web_advert_interval: 1
    ha_web_firewall: true
    keepalived_listen: 0
    lab_name: ha-web-routers
    lab_networks:
      - {name: ha-web-routers, subnets: [10.90.14.0/24]}
    lab_interfaces:
      - {name: ha-web-routers, ipv4_address: "{{ ha_web_address }}"}
    lab_image: stack
    packages_cache_valid_time: 31536000
