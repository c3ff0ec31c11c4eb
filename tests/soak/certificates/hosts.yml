# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
all:
  children:
    directors:
      hosts:
        host1: &host1 {ansible_host: ha-web-certificates-host1, lab_number: 11}
        host2: &host2 {ansible_host: ha-web-certificates-host2, lab_number: 12}
        host3: &host3 {ansible_host: ha-web-certificates-host3, lab_number: 13}
    web:
      hosts: {host1: *host1, host2: *host2, host3: *host3}
    spare:
      hosts:
        host4: {ansible_host: ha-web-certificates-host4, lab_number: 14}
    outside:
      hosts:
        client: {ansible_host: ha-web-certificates-client, lab_number: 50}
  vars:
    ansible_connection: docker
    # All nodes share one processor: what serves goes before what deploys.
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    ha_web_address: 10.90.26.{{ lab_number }}
    ha_web_vip: 10.90.26.100
    # Nobody takes the time of a failover here.
    ha_web_advert_interval: 1
    ha_web_firewall: true
    keepalived_listen: 0
    monitor_users:
      - {name: olga, role: operator, password: 'turns & "drains": 100%'}
    acme_interval: 20
    lab_name: ha-web-certificates
    lab_subnet: 10.90.26.0/24
    lab_image: stack
    packages_cache_valid_time: 31536000
