# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
all:
  children:
    directors:
      hosts:
        lvs1: {ansible_host: ha-web-testing-lvs1, lab_number: 11}
        lvs2: {ansible_host: ha-web-testing-lvs2, lab_number: 12}
    web:
      hosts:
        web1: {ansible_host: ha-web-testing-web1, lab_number: 21}
    storage:
      hosts:
        store1: {ansible_host: ha-web-testing-store1, lab_number: 31}
    outside:
      hosts:
        client: {ansible_host: ha-web-testing-client, lab_number: 50}
  vars:
    ansible_connection: docker
    ansible_python_interpreter: /usr/bin/python3
    ha_web_address: 10.90.27.{{ lab_number }}
    ha_web_vip: 10.90.27.100
    # Packages are installed on the processor that directors share.
    ha_web_advert_interval: 1
    ha_web_firewall: true
    lab_name: ha-web-testing
    lab_subnet: 10.90.27.0/24
    lab_image: bare
    # The kernel shares no folder that lies on an overlay.
    lab_volumes: [/srv/ha-web/exports]
