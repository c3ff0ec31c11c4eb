# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
all:
  children:
    directors:
      hosts:
        lvs1:
          ansible_host: ha-web-upgrade-lvs1
          ha_web_address: 10.89.8.11
        lvs2:
          ansible_host: ha-web-upgrade-lvs2
          ha_web_address: 10.89.8.12
    web:
      hosts:
        web1:
          ansible_host: ha-web-upgrade-web1
          ha_web_address: 10.89.8.21
        web2:
          ansible_host: ha-web-upgrade-web2
          ha_web_address: 10.89.8.22
        web3:
          ansible_host: ha-web-upgrade-web3
          ha_web_address: 10.89.8.23
    outside:
      hosts:
        client:
          ansible_host: ha-web-upgrade-client
          ha_web_address: 10.89.8.50
  vars:
    ansible_connection: docker
    # All nodes share one processor: what serves goes before what deploys, as if each had its own.
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    # Beside another engine this one may stand still for a second, which must move no VIP. Soaks have the default.
    ha_web_advert_interval: "{{ 0.1 if lookup('ansible.builtin.env', 'HA_WEB_SOAK') else 0.5 }}"
    lab_name: ha-web-upgrade
    lab_subnet: 10.89.8.0/24
    lab_image: stack
    # The image holds the packages: no need to look for newer ones.
    packages_cache_valid_time: 31536000
