# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
all:
  children:
    directors:
      hosts:
        lvs1:
          ansible_host: ha-web-faults-lvs1
          ha_web_address: 10.90.1.11
        lvs2:
          ansible_host: ha-web-faults-lvs2
          ha_web_address: 10.90.1.12
    web:
      hosts:
        web1:
          ansible_host: ha-web-faults-web1
          ha_web_address: 10.90.1.21
        web2:
          ansible_host: ha-web-faults-web2
          ha_web_address: 10.90.1.22
        web3:
          ansible_host: ha-web-faults-web3
          ha_web_address: 10.90.1.23
        sorry:
          ansible_host: ha-web-faults-sorry
          ha_web_address: 10.90.1.29
    outside:
      hosts:
        client:
          ansible_host: ha-web-faults-client
          ha_web_address: 10.90.1.50
  vars:
    ansible_connection: docker
    ansible_python_interpreter: /usr/bin/python3
    # Beside another engine this one may stand still for a second, which must move no VIP. Soaks have the default.
    ha_web_advert_interval: "{{ 0.1 if lookup('ansible.builtin.env', 'HA_WEB_SOAK') else 0.5 }}"
    lab_name: ha-web-faults
    lab_subnet: 10.90.1.0/24
    lab_image: stack
    # The image holds the packages: no need to look for newer ones.
    packages_cache_valid_time: 31536000
    # Besides side_effects/test_failover.py; `make soak PART=faults` injects all, several times.
    lab_faults:
      - keepalived-kill
      - keepalived-frozen
      - directors-parted
      - web-server-hangs
      - web-server-wrong-content
      - all-web-servers-stop
