# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# MariaDB as a site would have it somewhere, with a database that the web servers may use.
---
- name: Install MariaDB
  ansible.builtin.apt:
    name: mariadb-server
    install_recommends: false

- name: Let the cluster's network in
  ansible.builtin.copy:
    content: "[mysqld]\nbind-address = {{ ha_web_address }}\nskip-name-resolve\n"
    dest: /etc/mysql/mariadb.conf.d/90-lab.cnf
    mode: "0644"

- name: Run it
  ansible.builtin.systemd_service:
    name: mariadb
    state: restarted
    enabled: true

- name: Make the database
  ansible.builtin.command:
    argv: [mariadb]
    stdin: |
      CREATE DATABASE IF NOT EXISTS blog;
      CREATE USER IF NOT EXISTS blog@'%' IDENTIFIED BY "{{ lab_blog_password }}";
      GRANT ALL ON blog.* TO blog@'%';
  changed_when: true
