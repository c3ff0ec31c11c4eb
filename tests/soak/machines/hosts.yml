# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Two hosts that balance and serve, the second of the second Debian release. Their data is on a third, which is never
# emulated: with Galera and bricks as well, an emulated host has no idle time.
---
all:
  children:
    directors:
      hosts: &two
        host1: {ansible_host: 10.86.0.11}
        host2: {ansible_host: 10.86.0.12}
    web: {hosts: *two}
    database:
      hosts:
        host3: {ansible_host: 10.86.0.13}
    storage: {hosts: {host3: {}}}
    monitor: {hosts: {host2: {}}}
    outside:
      hosts:
        controller:
          ansible_host: 10.86.0.1
          ansible_connection: local
          ansible_become: false
          ansible_python_interpreter: "{{ ansible_playbook_python }}"
  vars:
    ansible_become: true
    ha_web_vip: 10.86.0.100
    ha_web_database_vip: 10.86.0.110
    ha_web_firewall: true
    monitor_users:
      - {name: olga, role: operator, password: of the lab's machines}
    ha_web_applications:
      - name: notes
        source: "{{ inventory_dir }}/site"
        database: true
        shared: [uploads]
        files:
          database.php: |
            <?php return new mysqli('${DB_HOST}', '${DB_USER}', '${DB_PASSWORD}', '${DB_NAME}');
        once: php install.php
        tasks:
          - {name: tick, schedule: "*:0/2", command: date +%s >uploads/tick}
        workers:
          - {name: idle, command: sleep infinity}
    # An emulated machine is some twenty times slower, and may share its processor with the others.
    ha_web_advert_interval: 1
    ha_web_virtual_services:
      - {name: web, check: {interval: 5, timeout: 5}}
    nfs_check_timeout: 20
    nfs_detach_after: 120
    rehearse_path: /static.html
    rehearse_rate: 10
    rehearse_timeout: 0.99
    rehearse_return_s: 1200
