# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# grep exits with 1 for an Apache configured by hand or by an earlier release, and with 2 without Apache.
- name: Check whether Apache has a TLS port for nginx, and takes queued requests
  lvs.ha_web.sh:
    cmd: grep -e '^Listen 127.0.0.1:{{ nginx_apache_tls_port }}$' -e HA_WEB_QUEUED /etc/apache2/apache2.conf
  register: __nginx_apache
  failed_when: __nginx_apache.rc not in [0, 1, 2]

- name: Read nginx's version
  ansible.builtin.import_role:
    name: lvs.ha_web.packages
    tasks_from: version
  vars:
    __packages_name: nginx

# HTTP/2 is a parameter of listen before nginx 1.25, and a directive since.
- name: Compute nginx's configuration
  ansible.builtin.set_fact:
    __nginx_config: "{{ lookup('lvs.ha_web.role', 'nginx', apache_has_tls='Listen' in __nginx_apache.stdout,
      apache_has_queue='HA_WEB_QUEUED' in __nginx_apache.stdout,
      http2_by_listen=(__packages_version.stdout or '0') is version('1.25', '<'),
      in_transition=__nginx_in_transition | default(false)) }}"
  no_log: true

- name: Check nginx's sites, pools and certificates
  lvs.ha_web.assert:
    that: not __nginx_config.errors
    fail_msg: "{{ __nginx_config.errors }}"

- name: Read the checksums of remote certificates
  ansible.builtin.stat:
    path: "{{ item }}"
    follow: true
    checksum_algorithm: sha256
    get_mime: false
  loop: "{{ __nginx_config.remote }}"
  register: __nginx_remote
