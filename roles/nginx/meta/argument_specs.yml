# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: nginx in front of Apache and other pools
    version_added: 0.1.0
    description:
      - Listens on the ports of the declared services, serves static files and passes everything else to Apache on the
        same host, or by their content to pools of servers.
      - All is checked before anything is changed, and nginx tests its whole configuration before that replaces the
        running one.
    options:
      nginx_sites:
        description:
          - The sites, a list of mappings. Without it there is one, on all ports of the declared services.
          - C(name) is the only key that is required. The role's README shows every key.
        type: list
        elements: dict
        version_added: 0.2.0
        default:
          - name: default
      nginx_pools:
        description:
          - Pools of servers that requests are passed to, a list of mappings with C(name) and C(servers). The role's
            README shows every key.
          - C(apache), on O(nginx_apache_port) of the loopback, exists unless another of that name is declared.
        type: list
        elements: dict
        version_added: 0.2.0
        default: []
      nginx_listeners:
        description:
          - Where clients reach the host, a list of mappings with C(family) (C(ipv4) or C(ipv6)) and C(port).
          - By default what the topology says. Without a topology, the ports of the sites over IPv4, where 80 and with
            TLS 443 are theirs by default.
        type: list
        elements: dict
        version_added: 0.2.0
      nginx_extra_ports:
        description:
          - Ports that sites may have beside those of the declared services. The role P(lvs.ha_web.firewall#role) does
            not open them by itself, and they have no health checks.
        type: list
        elements: int
        version_added: 0.2.0
        default: []
      nginx_document_root:
        description: Folder of the static files. Requests for other files go to Apache.
        type: path
        default: "{{ ha_web_document_root | default('/var/www/html') }}"
      nginx_apache_port:
        description: Port of Apache on the loopback. By default that of the role P(lvs.ha_web.apache#role), else 8080.
        type: int
      nginx_apache_tls_port:
        description:
          - Port of Apache on the loopback for requests that came over TLS, by default C(apache_tls_port). They go to
            O(nginx_apache_port) where it is 0, or where Apache's configuration does not have it.
        type: int
        version_added: 0.4.0
      nginx_apache_health_port:
        description:
          - Port of Apache on the loopback that answers C(/health) whatever the application does.
            By default C(apache_status_port).
          - 0 is none, and where nobody listens there, C(/health) is asked of the site at O(nginx_apache_port).
        type: int
        version_added: 0.4.0
      nginx_apache_connections:
        description:
          - How many requests Apache gets at once. More wait in a queue, or get 502 if Apache is not this
            collection's. 0 is no limit.
          - By default a tenth less than Apache has workers, in a cluster; health checks find one free then, however
            long the others wait. What lies on shared storage gets a third of them, and pages the rest.
        type: int
        version_added: 0.4.0
      nginx_login_connections:
        description:
          - How many of them may be C(logins) of applications. More wait in a queue of their own. 0 is no limit.
        type: int
        default: 4
        version_added: 0.6.0
      nginx_apache_files:
        description:
          - Paths of URLs below which Apache serves static files too, because its rules protect them.
          - By default C(/) where C(apache_allow_override) or a virtual host reads C(.htaccess), else the paths of
            C(access) in C(apache_virtual_hosts). An empty list has nginx serve all files.
        type: list
        elements: str
        version_added: 0.4.0
      nginx_shares:
        description:
          - Folders of shared storage. Apache serves the files there, because an nginx worker that waits for storage
            blocks all its clients. By default what the topology mounts on the host.
        type: list
        elements: path
        version_added: 0.4.0
      nginx_served_by:
        description: Whether responses carry the host's name in the header C(X-Served-By).
        type: bool
        default: true
      nginx_client_max_body_size:
        description: Largest body of a request. C(ha_web_upload_size) sets it together with PHP's own limits.
        type: str
        default: "{{ ha_web_upload_size | default('8m') }}"
      nginx_client_timeouts:
        description:
          - Client timeouts, a mapping with C(header), C(body), C(send) and C(keepalive). What is left
            out is the default.
        type: dict
        version_added: 0.2.0
        default: {header: 10s, body: 30s, send: 30s, keepalive: 65s}
      nginx_headers:
        description:
          - Headers of every response, by name. One that the application sends itself is left alone. Sites and routes
            add headers, and remove one with an empty value.
        type: dict
        version_added: 0.2.0
        default:
          X-Content-Type-Options: nosniff
          X-Frame-Options: SAMEORIGIN
          Referrer-Policy: strict-origin-when-cross-origin
      nginx_trusted_proxies:
        description:
          - Addresses and networks of proxies in front of the cluster, which may set the client's address, the protocol
            and the request ID. LVS is not a proxy, and preserves the client's address.
        type: list
        elements: str
        version_added: 0.2.0
        default: []
      nginx_real_ip_header:
        description: The header in which trusted proxies send the client's address.
        type: str
        version_added: 0.2.0
        default: X-Forwarded-For
      nginx_health_pool:
        description:
          - The pool that answers C(/health). If empty, nginx answers.
          - C(apache_health) is Apache and PHP-FPM on a path that bypasses applications, C(.htaccess) and busy pools.
        type: str
        version_added: 0.2.0
        default: apache_health
      nginx_unhealthy_files:
        description: C(/health) answers 503 while one of these files is on the host.
        type: list
        elements: path
        version_added: 0.2.0
        default: [/run/ha-web/unhealthy, /run/ha-web/storage-unhealthy]
      nginx_tls_protocols:
        description: Versions of TLS.
        type: list
        elements: str
        version_added: 0.2.0
        default: [TLSv1.2, TLSv1.3]
      nginx_tls_ciphers:
        description: Ciphers of TLS 1.2, as OpenSSL calls them. Those of 1.3 are all good.
        type: list
        elements: str
        version_added: 0.2.0
        default:
          - ECDHE-ECDSA-AES128-GCM-SHA256
          - ECDHE-RSA-AES128-GCM-SHA256
          - ECDHE-ECDSA-AES256-GCM-SHA384
          - ECDHE-RSA-AES256-GCM-SHA384
          - ECDHE-ECDSA-CHACHA20-POLY1305
          - ECDHE-RSA-CHACHA20-POLY1305
      nginx_tls_reject_unknown:
        description:
          - Whether a client that names no host of a site is refused over TLS, instead of being shown the default site
            and its certificate.
          - Health checks must then name one, C(sni) and C(virtual_host).
        type: bool
        version_added: 0.2.0
        default: false
      nginx_http2:
        description: Whether clients may use HTTP/2, which they do over TLS.
        type: bool
        version_added: 0.2.0
        default: true
      nginx_resolvers:
        description: Addresses of DNS servers, for OCSP stapling.
        type: list
        elements: str
        version_added: 0.2.0
        default: []
      nginx_expires:
        description: How long clients may keep static files, by extension, such as C(css) with V(30d).
        type: dict
        version_added: 0.2.0
        default: {}
      nginx_gzip:
        description: Whether text is compressed.
        type: bool
        version_added: 0.2.0
        default: true
      nginx_gzip_static:
        description: Whether a file C(x.gz) beside C(x) is sent instead to clients that accept gzip.
        type: bool
        version_added: 0.2.0
        default: false
      nginx_etag:
        description:
          - Whether static files carry an ETag, which is made of their time and size. Switch it off where the web
            servers' files have different times.
        type: bool
        version_added: 0.2.0
        default: true
      nginx_open_file_cache:
        description: V(off), or how many open files nginx remembers, such as V(max=10000 inactive=60s).
        type: str
        version_added: 0.2.0
        default: "off"
      nginx_cache_size:
        description: Space on disk for cached pages and responses of pools, and as much again for cached uploads.
        type: str
        version_added: 0.2.0
        default: 512m
      nginx_status_listen:
        description: >-
          Where C(/status) shows nginx's counters, an address of the loopback or C(unix:/path); empty for none.
        type: str
        version_added: 0.2.0
        default: 127.0.0.1:8089
      nginx_log_format:
        description: V(text), which begins as the combined format, or V(json).
        type: str
        version_added: 0.2.0
        default: text
      nginx_error_log_level:
        description: Lowest severity in the error log.
        type: str
        version_added: 0.2.0
        default: error
      nginx_raw:
        description: Further lines for nginx's C(http) block. Sizes of buffers and headers here replace the role's.
        type: list
        elements: str
        version_added: 0.2.0
        default: []
  uninstall:
    short_description: Uninstall nginx and restore the previous state
    version_added: 0.3.0
    description:
      - nginx.conf, what was in C(/etc/nginx/tls), and the service are restored; document roots stay.
    options: {}
