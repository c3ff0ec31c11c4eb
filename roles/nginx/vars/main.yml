# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__nginx_steps:
  - apt: {name: [nginx]}
  # Of what others add.
  - file: {path: /etc/nginx/ha-web.d, state: directory}
  # New certificates lie beside those in use, under names of their own: a configuration that is refused leaves the old
  # ones working. nginx has these in its memory until the reload.
  - file: {path: /etc/nginx/tls, state: directory, mode: "0700"}
    purge: "*"
  - copy: {content: "{item[content]}", dest: "{item[path]}", mode: "0600"}
    each: "{{ __nginx_wishes | lvs.ha_web.nginx_certificates(hostvars) }}"
    secret: true
    read_by: nginx
  - template: {src: nginx.conf.j2, dest: /etc/nginx/nginx.conf, validate: "{{ __nginx_validate }}"}
    read_by: nginx
  - systemd_service: {name: nginx, state: started, enabled: true}
    watch: /etc/nginx
__nginx_role: {name: nginx, marks: [/etc/nginx/ha-web.d], replaces: [/etc/nginx/tls/*]}

# Debian 12 has nginx 1.22, which knows HTTP/2 as a parameter of listen; 1.25 made it a directive.
__nginx_http2_by_listen: "{{ ansible_facts['distribution_major_version'] == '12' }}"
# A host of no topology listens where its sites say.
__nginx_node: "{{ ha_web_topology.nodes[inventory_hostname] | default({'listeners': []}) }}"
__nginx_listeners: "{{ nginx_listeners | default(__nginx_node.listeners) }}"

# The ports at which the directors check this host over TLS, and the names that they ask for.
__nginx_tls_checks: >-
  {%- set found = [] -%}
  {%- for service in ha_web_topology.virtual_services | default([]) -%}
  {%- for server in service.real_servers | selectattr('name', 'eq', inventory_hostname) -%}
  {%- for check, url in (server.checks or service.checks) | selectattr('type', 'eq', 'https') | subelements('urls') -%}
  {%- set host = url.virtual_host or check.virtual_host or server.virtual_host or service.virtual_host -%}
  {%- set added = found.append({'port': check.port or server.port, 'host': host}) -%}
  {%- endfor -%}
  {%- endfor -%}
  {%- endfor -%}
  {{ found }}

# What Apache's virtual hosts say of files, where somebody declares them.
__nginx_hosts: "{{ apache_virtual_hosts | default([{}])
  | lvs.ha_web.with_applications('virtual_hosts', ha_web_applications | default([])) }}"
__nginx_overrides: "{{ __nginx_hosts
  | map(attribute='allow_override', default=apache_allow_override | default('None')) }}"
__nginx_protected: "{{ __nginx_hosts | map(attribute='access', default=[]) | flatten | map(attribute='path') }}"

__nginx_wishes:
  sites: "{{ nginx_sites | lvs.ha_web.with_applications('sites', ha_web_applications | default([]))
    | lvs.ha_web.sites_in_transition(__nginx_transition | default({})) }}"
  pools: "{{ nginx_pools }}"
  apache_port: "{{ nginx_apache_port }}"
  apache_tls_port: "{{ nginx_apache_tls_port if __nginx_apache_over_tls.rc | default(1) == 0 else 0 }}"
  apache_health_port: "{{ nginx_apache_health_port }}"
  apache_connections: "{{ nginx_apache_connections }}"
  apache_files: "{{ nginx_apache_files }}"
  request_time: "{{ ha_web_request_time | default(60) }}"
  apache_aliases: "{{ __nginx_hosts | map(attribute='aliases', default={}) | list | combine }}"
  shares: "{{ nginx_shares | default(__nginx_node.mounts | default([]) | map(attribute='path'))
    | lvs.ha_web.with_applications('stored', ha_web_applications | default([])) }}"
  local_folders: "{{ [] | lvs.ha_web.with_applications('local', ha_web_applications | default([])) }}"
  tls_checks: "{{ __nginx_tls_checks }}"
  document_root: "{{ nginx_document_root }}"
  listeners: "{{ __nginx_listeners }}"
  extra_ports: "{{ nginx_extra_ports + __nginx_transition.former | map(attribute='port')
    if __nginx_transition.former | default([]) else nginx_extra_ports }}"
  served_by: "{{ nginx_served_by }}"
  client_max_body_size: "{{ nginx_client_max_body_size }}"
  client_timeouts: "{{ nginx_client_timeouts }}"
  headers: "{{ nginx_headers }}"
  trusted_proxies: "{{ nginx_trusted_proxies }}"
  real_ip_header: "{{ nginx_real_ip_header }}"
  health_pool: "{{ nginx_health_pool }}"
  unhealthy_files: "{{ nginx_unhealthy_files }}"
  tls_protocols: "{{ nginx_tls_protocols }}"
  tls_ciphers: "{{ nginx_tls_ciphers }}"
  tls_reject_unknown: "{{ nginx_tls_reject_unknown }}"
  http2: "{{ nginx_http2 }}"
  resolvers: "{{ nginx_resolvers }}"
  expires: "{{ nginx_expires }}"
  gzip: "{{ nginx_gzip }}"
  gzip_static: "{{ nginx_gzip_static }}"
  etag: "{{ nginx_etag }}"
  open_file_cache: "{{ nginx_open_file_cache }}"
  cache_size: "{{ nginx_cache_size }}"
  status_listen: "{{ nginx_status_listen }}"
  log_format: "{{ nginx_log_format }}"
  error_log_level: "{{ nginx_error_log_level }}"
  raw: "{{ nginx_raw }}"
__nginx_errors: "{{ __nginx_wishes | lvs.ha_web.nginx_errors(hostvars) }}"
# nginx names the line of a mistake in a file that nobody can look at: so also say what stands there, and whose it is,
# which is the last line before that begins with #:.
__nginx_validate: >-
  sh -c 'words=$(nginx -t -q -c "$0" 2>&1) && exit;
  line=$(echo "$words" | sed --quiet "s/.*:\([0-9]*\)$/\1/p" | head --lines=1);
  { echo "$words"; sed --quiet "/^ *#: /h;${line:-999999}{x;G;s/^ *#: \(.*\)\n */In \1: /p;q}" "$0"; } >&2;
  exit 1' %s
