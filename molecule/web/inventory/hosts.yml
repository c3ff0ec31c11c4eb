# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
all:
  children:
    directors:
      hosts:
        lvs1:
          ansible_host: ha-web-web-lvs1
          ha_web_address: 10.89.4.11
        lvs2:
          ansible_host: ha-web-web-lvs2
          ha_web_address: 10.89.4.12
    web:
      hosts:
        web1:
          ansible_host: ha-web-web-web1
          ha_web_address: 10.89.4.21
        web2:
          ansible_host: ha-web-web-web2
          ha_web_address: 10.89.4.22
        web3:
          ansible_host: ha-web-web-web3
          ha_web_address: 10.89.4.23
    storage:
      hosts:
        store1:
          ansible_host: ha-web-web-store1
          ha_web_address: 10.89.4.31
    # One member: scenario database has three.
    database:
      hosts:
        db1:
          ansible_host: ha-web-web-db1
          ha_web_address: 10.89.4.41
    # No part of the cluster until the pool grows.
    spare:
      hosts:
        web4:
          ansible_host: ha-web-web-web4
          ha_web_address: 10.89.4.24
    outside:
      hosts:
        client:
          ansible_host: ha-web-web-client
          ha_web_address: 10.89.4.50
  vars:
    ansible_connection: docker
    # All nodes share one processor: what serves goes before what deploys, as if each had its own.
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    lab_name: ha-web-web
    lab_subnet: 10.89.4.0/24
    lab_image: stack
    # The image holds the packages: no need to look for newer ones.
    packages_cache_valid_time: 31536000
