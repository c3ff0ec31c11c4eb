# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
all:
  children:
    directors:
      hosts: &three
        host1: {ansible_host: ha-web-rented-host1, lab_link: 1, ha_web_public_address: 203.0.113.11}
        host2: {ansible_host: ha-web-rented-host2, lab_link: 2, ha_web_public_address: 198.51.100.12}
        host3: {ansible_host: ha-web-rented-host3, lab_link: 3, ha_web_public_address: 192.0.2.13}
    web: {hosts: *three}
    database: {hosts: *three}
    replicated_storage: {hosts: *three}
    outside:
      hosts:
        client: {ansible_host: ha-web-rented-client, lab_link: 9}
    provider:
      hosts:
        router:
          ansible_host: ha-web-rented-router
          lab_interfaces:
            - {name: ha-web-rented1, ipv4_address: 10.91.1.2}
            - {name: ha-web-rented2, ipv4_address: 10.91.2.2}
            - {name: ha-web-rented3, ipv4_address: 10.91.3.2}
            - {name: ha-web-rented4, ipv4_address: 10.91.4.2}
            - {name: ha-web-rented5, ipv4_address: 10.91.5.2}
            - {name: ha-web-rented9, ipv4_address: 10.91.9.2}
  vars:
    ha_web_overlay: true
    ha_web_floating_address:
      address: 203.0.113.100
      provider: hetzner
      token: token-of-the-lab
      endpoint: http://172.31.1.1:8099/v1
    ha_web_applications:
      - name: blog
        kind: wordpress
        source: "{{ lab_project }}/build/wordpress/bookworm.tar.gz"
        server_names: [blog.example.test]
        tls: acme
        administrator: {name: editor, password: "the lab's editor", email: editor@example.test}
        settings: {WP_HTTP_BLOCK_EXTERNAL: true}
        sessions: true
        files:
          count.php: "{{ lookup('ansible.builtin.file', lab_project ~ '/tests/lab/in_nodes/count.php') }}"
          visitor.php: "<?php sleep((int) ($_GET['wait'] ?? 0)); echo $_SERVER['REMOTE_ADDR'], ' ', gethostname();"
        # It would take the nodes' one processor while faults are timed.
        tasks: [{name: cron, enabled: false}]
    acme_agree_terms: true
    acme_directory: https://10.91.9.50:14000/dir
    # The same. The last tests turn it on.
    ha_web_monitor: false

    ansible_connection: docker
    # All nodes share one processor: what serves goes before what deploys.
    ansible_python_interpreter: /usr/bin/nice -n 19 /usr/bin/python3
    # WordPress needs that processor for 30 to 60 s to store and inspect an upload of 12 MB.
    ha_web_request_time: 180
    # Of a switchover. 100 requests a second fill that processor, and the playbook would get no time.
    ha_web_probe_rate: 10
    # So that a flood which the nodes' one processor can make exceeds it.
    overlay_connection_rate: 100
    # Each transfer of the database copies the log.
    mariadb_settings: {innodb_log_file_size: 8M}
    mariadb_galera_options: {gcache.size: 16M}
    mariadb_disk_reserve: 32
    quarantine_probation: 10
    lab_project: "{{ inventory_dir }}/../../.."
    lab_name: ha-web-rented
    lab_networks:
      - {name: ha-web-rented1, subnets: [10.91.1.0/24]}
      - {name: ha-web-rented2, subnets: [10.91.2.0/24]}
      - {name: ha-web-rented3, subnets: [10.91.3.0/24]}
      - {name: ha-web-rented4, subnets: [10.91.4.0/24]}
      - {name: ha-web-rented5, subnets: [10.91.5.0/24]}
      - {name: ha-web-rented9, subnets: [10.91.9.0/24]}
    lab_interfaces: [{name: "ha-web-rented{{ lab_link }}", ipv4_address: "10.91.{{ lab_link }}.50"}]
    lab_image: stack
    lab_memory: 2G
    packages_cache_valid_time: 31536000
