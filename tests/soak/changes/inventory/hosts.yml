# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The smallest cluster of both address families with storage, one director of each release of keepalived.
---
all:
  children:
    directors:
      hosts:
        lvs1: {ansible_host: ha-web-changes-lvs1, lab_number: 11}
        lvs2: {ansible_host: ha-web-changes-lvs2, lab_number: 12}
    web:
      hosts:
        web1: {ansible_host: ha-web-changes-web1, lab_number: 21}
        web2: {ansible_host: ha-web-changes-web2, lab_number: 22}
    storage:
      hosts:
        store1: {ansible_host: ha-web-changes-store1, lab_number: 31, lab_volumes: [/srv/ha-web/exports]}
    outside:
      hosts:
        client: {ansible_host: ha-web-changes-client, lab_number: 50}
  vars:
    ansible_connection: docker
    # All nodes share one processor: what serves goes before what deploys.
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    ha_web_address: 10.90.3.{{ lab_number }}
    ha_web_address6: fd00:90:3::{{ lab_number }}
    ha_web_vip: 10.90.3.100
    ha_web_monitor: false
    keepalived_listen: 0
    keepalived_drain_timeout: 2
    lab_name: ha-web-changes
    lab_networks:
      - {name: ha-web-changes, subnets: [10.90.3.0/24, "fd00:90:3::/64"]}
    lab_interfaces:
      - {name: ha-web-changes, ipv4_address: "{{ ha_web_address }}", ipv6_address: "{{ ha_web_address6 }}"}
    lab_image: stack
    packages_cache_valid_time: 31536000
