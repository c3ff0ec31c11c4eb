# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# For test_remedies.py, as remedies.yml: sites that are valid and would not work.
---
roots that Apache does not know:
  - nginx_sites:
      - {name: one, server_names: [one.test, www.one.test], root: /srv/one}
      - {name: two, server_names: [two.test], root: /srv/two}
    warning:
      - "apache_virtual_hosts, add {name: one, server_names: [one.test, www.one.test], document_root: /srv/one}"
      - "pool: false"
  - nginx_sites:
      - {name: one, server_names: [one.test, www.one.test], root: /srv/one/}
      - {name: two, server_names: [two.test], root: /srv/two, pool: false}
    apache_virtual_hosts: [{name: site}, {name: one, server_names: [one.test], document_root: /srv/one}]
    warning: [add www.one.test to the server_names of "one"]
  - apache_virtual_hosts: [{name: site}, {name: one, server_names: [one.test, "*.one.test"]}]
    warning: ['give "one", or an entry of its own, document_root: /srv/one']
  - apache_virtual_hosts: [{name: site}, {name: one, server_names: [one.test, "*.one.test"], document_root: /srv/one}]
a root for nginx alone:
  - {nginx_document_root: /srv/www, warning: ["document_root: /srv/www"]}
  - {nginx_document_root: null, ha_web_document_root: /srv/www}
a name that only the site has:
  - nginx_sites: [{name: one, server_names: [one.test, uno.test]}]
    apache_virtual_hosts: [{name: site}, {name: one, server_names: [one.test], document_root: /srv/one}]
    warning: [add uno.test to the server_names]
  - nginx_sites: [{name: one, server_names: [one.test, "~^one\\d"]}]
a name that only the site of an application has:
  - ha_web_applications: [{name: shop, source: /etc, server_names: [shop.test]}]
    nginx_sites: [{name: default}, {name: shop, server_names: [shop.test, store.test]}]
    warning: [add store.test to the server_names of "shop"]
  - nginx_sites: [{name: default}]
no virtual host at Apache's port:
  - {apache_virtual_hosts: [{name: site, port: 8082}], warning: [no virtual host listens]}
  - {nginx_pools: [{name: own, servers: ["127.0.0.1:8082"]}], nginx_sites: [{name: default, pool: own}]}
folders of routes:
  - nginx_sites:
      - name: default
        routes:
          - {path: /wiki, alias: /srv/wiki}
          - {host: blog.test, root: /srv/blog}
          - {path: "~\\.php$", root: /srv/scripts}
    warning: ["aliases: {/wiki: /srv/wiki}", "document_root: /srv/blog", takes no script]
  - nginx_sites:
      - name: default
        routes:
          - {path: /wiki, alias: /srv/wiki}
          - {path: /manual, alias: /srv/manual, expires: false}
          - {path: /assets, alias: /srv/assets}
          - {path: "~\\.png$", root: /srv/other}
    apache_virtual_hosts: [{name: site, aliases: {/wiki: /srv/wiki}}]
routes in the wrong order:
  - nginx_sites: [{name: default, routes: [&api {path: /api, pool: apache}, &old {path: /api/v1, return: 410}]}]
    warning: ["routes[1]: gets no request"]
  - nginx_sites:
      - {name: default, routes: [*old, {path: /, method: PUT, return: 405}, *api, {path: /apis, return: 404}]}
redirects without end:
  - nginx_sites:
      - {name: default, routes: [{path: /, redirect: /app/}]}
      - {name: old, server_names: [one.test, www.one.test], redirect: "http://www.one.test"}
    warning: [leads to this route again, leads to this site again]
  - nginx_sites:
      - {name: default, routes: [{path: =/, redirect: /app/}, {path: /a, redirect: "/b$request_uri"}]}
      - {name: old, server_names: [one.test], redirect: "https://one.test"}
  - {nginx_trusted_proxies: [198.51.100.0/24], warning: [leads to this site again]}
  - nginx_sites: [{name: default, routes: [{path: /a, redirect: "https://$host$request_uri"}]}]
    warning: [leads to this route again]
  - nginx_sites:
      - {name: default, routes: [{path: /a, redirect: "//two.test/a"}, {path: /b, redirect: "http://[::1]/b"}]}
challenges:
  - services: [{name: web, ports: [80, 443]}]
    nginx_sites:
      - name: one
        tls: &tls {certificate: /c, key: /k, remote: true}
        raw: ["location /.well-known/acme-challenge/ { root /srv/acme; }"]
    warning: [Write a route instead]
  - nginx_sites: [{name: one, tls: *tls, routes: [&tokens {path: /.well-known/acme-challenge/, root: /srv/acme}]}]
  - nginx_sites: [{name: one, tls: *tls, redirect: "https://two.test", routes: [*tokens]}]
  - nginx_sites: [{name: one, tls: *tls, redirect: false, raw: [deny all;], routes: [*tokens]}]
    warning: [the CA gets 403]
  - nginx_sites:
      - {name: one, tls: *tls, redirect: false, raw: [deny all;], routes: [{<<: *tokens, raw: [allow all;]}]}
  - acme_agree_terms: true
    nginx_sites: [{name: one, server_names: [example.org], tls: acme, routes: [*tokens]}]
    warning: [nginx answers them itself]
  - nginx_sites: [{name: one, server_names: [example.org], tls: acme}]
certificates of certbot:
  - services: [{name: web, ports: [80, 443]}]
    nginx_sites: [{name: one, tls: {certificate: /nonexistent/fullchain.pem, key: /nonexistent/privkey.pem}}]
    error: ["add remote: true"]
  - nginx_sites: [{name: one, tls: {certificate: "{{ lookup('file', '/nonexistent/fullchain.pem') }}", key: /k}}]
    error: ["without lookup, and remote: true"]
  - nginx_sites: [{name: one, tls: *tls}]
a CDN that is not trusted:
  - nginx_real_ip_header: CF-Connecting-IP
    apache_trusted_proxies: [198.51.100.0/24]
    nginx_raw: [set_real_ip_from 198.51.100.0/24;]
    warning: ["nginx_real_ip_header: has no effect", "apache_trusted_proxies: has no effect", set_real_ip_from]
  - {nginx_raw: null, apache_trusted_proxies: null, nginx_trusted_proxies: [0.0.0.0/0], warning: [forge]}
  - nginx_trusted_proxies: [198.51.100.0/24]
clients by their address, behind a CDN:
  - nginx_trusted_proxies: [198.51.100.0/24]
    services: [{name: web, ports: [80, 81], persistence_timeout: 300}]
    warning: [persistence_timeout goes by the addresses]
  - {services: [{name: web, scheduler: sh}], warning: [scheduler sh goes by]}
  - services: [{name: web}, {name: ssh, ports: 2222, check: tcp, real_servers: post, persistence_timeout: 300}]
    nginx_sites: [{name: default, rate: 10r/s, connections: 5}]
redirects of one's own, behind a CDN:
  - nginx_trusted_proxies: [198.51.100.0/24]
    services: [{name: web, ports: [80, 443]}]
    nginx_sites:
      - {name: one, tls: *tls, redirect: false, raw: ["if ($scheme = http) { return 301 https://$host; }"]}
      - {name: two, server_names: [two.test], tls: *tls, raw: [ssl_verify_client optional;]}
    warning: [$forwarded_proto = http, Let the proxy use HTTPS]
  - nginx_sites:
      - {name: one, tls: *tls, redirect: false, raw: ["if ($forwarded_proto = http) { return 301 https://$host; }"]}
      - {name: two, server_names: [two.test], tls: *tls, raw: [ssl_verify_client optional;], ports: []}
headers for the pool:
  - nginx_raw: [proxy_set_header Host $host;]
    nginx_sites: [{name: default, raw: [proxy_set_header X-Own 1;, proxy_set_header host $host;]}]
    warning: [get Host twice, wrong X-Real-IP and X-Forwarded-Proto]
  - nginx_raw: [proxy_set_header X-Own 1;]
    nginx_sites:
      - name: default
        raw:
          - proxy_set_header Host $named_host; proxy_set_header X-Real-IP $remote_addr;
          - proxy_set_header X-Forwarded-Proto $forwarded_proto;
a check of another page:
  - services: [{name: web, check: /up}]
    nginx_sites: [{name: one, raw: &password ['auth_basic "One";', auth_basic_user_file /users;]}]
    warning: ["gets 401 for /up, by auth_basic in its raw"]
  - nginx_sites: [{name: one, raw: *password, routes: [{path: =/up, pool: apache, raw: [auth_basic off;]}]}]
  - nginx_sites: [{name: one, raw: [satisfy any;, allow 192.0.2.0/24;, deny all;, auth_request /auth;]}]
  - {nginx_sites: null, nginx_raw: [allow 10.0.0.0/8;, deny all;], warning: [by deny in nginx_raw]}
  - {nginx_raw: null, nginx_sites: [{name: one, raw: ["return 301 https://one.test;"]}], warning: [gets 301]}
  - {nginx_sites: [{name: one, routes: [{path: /, return: 503}]}], warning: ["by its routes[0]"]}
  - nginx_sites: null
    apache_virtual_hosts: [{name: site, access: [{path: /, users: {guest: secret}}]}]
    warning: [by access of the virtual host]
  - services: [{name: web, check: {path: /up, status: 401}}]
  - services: [{name: web}]
a default site that redirects:
  - services: [{name: web, check: /up}]
    nginx_sites: [{name: old, redirect: "http://one.test", health: false}, {name: one, server_names: [one.test]}]
    warning: [Check /health]
  - {services: [{name: web}], warning: ["Remove health: false"]}
  - services: [{name: web, virtual_host: one.test}]
checks that name no site:
  - services: [{name: web, ports: [80, 443]}]
    nginx_sites: [{name: one, server_names: [one.test], tls: *tls}]
    nginx_tls_reject_unknown: true
    warning: [a virtual_host that a site has]
  - services: [{name: web, ports: [80, 443], virtual_host: one.test}]
nobody answers for the health:
  - apache_virtual_hosts: [{name: site, php_pool: false}]
    apache_status_port: 0
    warning: [has no PHP that answers]
  - apache_status_port: null
