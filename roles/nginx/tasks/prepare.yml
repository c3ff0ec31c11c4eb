# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# grep exits with 1 for an Apache configured by hand or by an earlier release, and with 2 without Apache.
- name: Check whether Apache has a TLS port for nginx
  ansible.builtin.command:
    argv: [grep, --quiet, --line-regexp, "Listen 127.0.0.1:{{ nginx_apache_tls_port }}", /etc/apache2/apache2.conf]
  register: __nginx_apache_tls
  changed_when: false
  failed_when: __nginx_apache_tls.rc not in [0, 1, 2]
  check_mode: false

# Debian 12 has nginx 1.22, where HTTP/2 is a parameter of listen; 1.25 made it a directive.
- name: Compute nginx's configuration
  ansible.builtin.set_fact:
    __nginx_config: "{{ lookup('lvs.ha_web.role', 'nginx', apache_has_tls=__nginx_apache_tls.rc == 0,
      http2_by_listen=ansible_facts['distribution_major_version'] == '12',
      in_transition=__nginx_in_transition | default(false)) }}"
  no_log: true

- name: Check nginx's sites, pools and certificates
  ansible.builtin.assert:
    that: not __nginx_config.errors
    fail_msg: "{{ __nginx_config.errors }}"
    quiet: true

- name: Read the checksums of remote certificates
  ansible.builtin.stat:
    path: "{{ item }}"
    follow: true
    checksum_algorithm: sha256
    get_mime: false
  loop: "{{ __nginx_config.remote }}"
  register: __nginx_remote
