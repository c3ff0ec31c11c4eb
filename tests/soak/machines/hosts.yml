# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Three hosts that do everything. The second has the second Debian release.
---
all:
  children:
    directors:
      hosts: &three
        host1: {ansible_host: 10.86.0.11}
        host2: {ansible_host: 10.86.0.12}
        host3: {ansible_host: 10.86.0.13}
      vars:
        ansible_become: true
    web: {hosts: *three}
    database: {hosts: *three}
    replicated_storage: {hosts: *three}
    # Three would take all of the processor.
    monitor: {hosts: {host2: {}}}
    outside:
      hosts:
        controller:
          ansible_host: 10.86.0.1
          ansible_connection: local
          ansible_python_interpreter: "{{ ansible_playbook_python }}"
  vars:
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
    mariadb_suspect_timeout: 10
    rehearse_path: /static.html
    rehearse_rate: 10
    rehearse_timeout: 0.99
    rehearse_return_s: 1200
