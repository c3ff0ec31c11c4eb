# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
nginx_sites:
  - name: default
nginx_pools: []
nginx_document_root: "{{ ha_web_document_root | default('/var/www/html') }}"
nginx_apache_port: "{{ apache_port | default(8080) }}"
nginx_apache_tls_port: "{{ apache_tls_port | default(8087) }}"
nginx_apache_health_port: "{{ apache_status_port | default(8088) }}"
nginx_apache_connections: "{{ ((apache_mpm | default({})).max_request_workers | default(300) | int * 0.9) | int
  if inventory_hostname in ha_web_topology.nodes | default([]) else 0 }}"
nginx_login_connections: 4
nginx_extra_ports: []
nginx_served_by: true
nginx_client_max_body_size: "{{ ha_web_upload_size | default('8m') }}"
nginx_client_timeouts: {header: 10s, body: 30s, send: 30s, keepalive: 65s}
nginx_headers:
  X-Content-Type-Options: nosniff
  X-Frame-Options: SAMEORIGIN
  Referrer-Policy: strict-origin-when-cross-origin
nginx_trusted_proxies: []
nginx_real_ip_header: X-Forwarded-For
nginx_health_pool: apache_health
nginx_unhealthy_files: [/run/ha-web/unhealthy, /run/ha-web/storage-unhealthy]
nginx_tls_protocols: [TLSv1.2, TLSv1.3]
nginx_tls_ciphers:
  - ECDHE-ECDSA-AES128-GCM-SHA256
  - ECDHE-RSA-AES128-GCM-SHA256
  - ECDHE-ECDSA-AES256-GCM-SHA384
  - ECDHE-RSA-AES256-GCM-SHA384
  - ECDHE-ECDSA-CHACHA20-POLY1305
  - ECDHE-RSA-CHACHA20-POLY1305
nginx_tls_reject_unknown: false
nginx_http2: true
nginx_resolvers: []
nginx_expires: {}
nginx_gzip: true
nginx_gzip_static: false
nginx_etag: true
nginx_open_file_cache: "off"
nginx_cache_size: 512m
nginx_status_listen: 127.0.0.1:8089
nginx_log_format: text
nginx_error_log_level: error
nginx_raw: []
