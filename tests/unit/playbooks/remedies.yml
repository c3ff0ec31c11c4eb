# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# For test_remedies.py. Each step changes the inventory of the one before, as it was told to.
#   error, warning   words of each that is told; there must be no other
#   summary          words in it
#   groups, ini      lines of the INI file: in place of the usual groups, and at its end
#   all else         group_vars/all.yml; null removes a variable
---
groups of other names:
  - groups: "[lb]; lvs1; [backends]; web1"
    error: ["If lb has them, make it a child: [directors:children]", If backends has them]
  - groups: "[lb]; lvs1; [backends]; web1; [directors:children]; lb; [web:children]; backends"
    summary: [lvs1 has no stand-in as director]
mail without web servers:
  - {groups: "[directors]; lvs1; [post]; post1", services: [{name: mx, ports: smtp}], error: [give mx real_servers]}
  - {services: [{name: mx, ports: [25, 465], real_servers: Post, check: smtp}], error: ["Did you mean post?"]}
  - {services: [{name: mx, ports: [25, 465], real_servers: post, check: smtp}], warning: [made at port 465]}
  - services: [{name: mx, ports: 25, real_servers: post}, {name: tls, ports: 465, real_servers: post, check: tcp}]
web servers without HTTP:
  - {services: [{name: mx, ports: [25]}], error: ["add one: {name: web}"]}
  - {services: [{name: mx, ports: [25]}, {name: web}], summary: [To keep logins]}
web servers by address:
  - {services: [{name: web, real_servers: [{address: 192.0.2.21}]}], error: [Name them], warning: [Name web1]}
  - services: [{name: web, real_servers: [web1]}]
names and facts for addresses:
  - {ha_web_address: "{{ ansible_default_ipv4.address }}", error: [No facts are gathered]}
  - {ha_web_address: null, ini: "[web]; web1 ansible_host=127.0.0.1", error: [Set ha_web_address]}
  - ini: "[web]; web1 ansible_host=127.0.0.1 ha_web_address=web1.example.org"
two VIPs:
  - {ha_web_vip: 192.0.2.100 192.0.2.101, error: ["[{name: web}, {name: other, address: 192.0.2.101}]"]}
  - {ha_web_vip: 192.0.2.100, services: [{name: web}, {name: other, address: 192.0.2.101}]}
what INI makes of values:
  - ini: "ha_web_vip=192.0.2.100 # ours; ha_web_virtual_services=[{name: web}]"
    error: ["alone: 192.0.2.100.", group_vars/all.yml]
  - {ini: "ha_web_monitor=false; nginx_gzip=no; apache_port='8081'", services: [{name: web}]}
both families:
  - groups: "[directors]; lvs1; [web]; web1"
    services: [{name: four}, {name: six, address: "[2001:db8::100]:80"}]
    error: [lvs1 an IPv6 address (ha_web_address6), web1 an IPv6 address (ha_web_address6)]
  - ha_web_address6: "2001:db8::{{ ansible_host[-2:] }}"
the words of keepalived:
  - services: [{name: web}, {name: api, vip: 192.0.2.101, lb_algo: rr, delay_loop: 6}]
    routers: [{name: VI_1, state: MASTER, virtual_router_id: 7, version: 2, auth_pass: 1111}]
    error: [mean address, mean scheduler, "check: {interval", "master: lvs1", mean vrid, mean authentication]
  - services: [{name: web}, {name: api, address: 192.0.2.101, scheduler: rr, check: {interval: 6}}]
    routers: [{name: VI_1, master: lvs1, vrid: 7, version: 2, authentication: 1111}]
DNS over both protocols:
  - {services: [{name: web}, {name: dns, ports: dns, protocol: tcp+udp}], error: [Write the service twice]}
  - services: [{name: web}, {name: dns, ports: dns}, {name: udp, ports: dns, protocol: udp}]
    error: ["check: {type: dns, query_name: example.org}"]
  - services:
      - {name: web}
      - {name: dns, ports: dns}
      - {name: udp, ports: dns, protocol: udp, check: {type: dns, query_name: example.org}}
another port inside:
  - {services: [{name: web, ports: ["80:8080"]}], error: ["forwarding: nat, real_servers"]}
  - {services: [{name: web, forwarding: nat, real_servers: "web:8080"}], error: [or apache_port, Set apache_port]}
  - {apache_port: 8081, ha_web_nat_gateway: 192.0.2.11, error: ["ha_web_nat_gateway: address 192.0.2.11 is"]}
  - {ha_web_nat_gateway: 198.51.100.1, warning: [not in the real servers' network]}
  - ha_web_nat_gateway: 192.0.2.254
a server's port in a service of two, on a director:
  - groups: "[directors]; lvs[1:2]; [web:children]; directors"
    services: [{name: web, ports: [80, 81], real_servers: "web:80"}]
    error: [Remove the port of lvs1 and lvs2.]
  - {services: [{name: web, ports: [80, 81], real_servers: web}], handover_enabled: false, error: [handover_enabled]}
  - handover_enabled: null
TLS:
  - {services: [{name: web, ports: [http, https]}], error: [Give one of nginx_sites tls]}
  - nginx_sites: [{name: shop, server_names: ["{{ ansible_fqdn }}"], tls: {certificate: /c, key: /k, remote: true}}]
    summary: [check https /health]
TLS by NAT:
  - services: [{name: tls, ports: 443, forwarding: nat, real_servers: "web:8443", check: https}]
    error: ["ports: [8443]"]
  - nginx_sites: [{name: shop, tls: {certificate: /c, key: /k, remote: true, ports: [8443]}}]
TLS of other servers:
  - {services: [{name: web}, {name: api, ports: 443, real_servers: post}], warning: ["check: https"]}
  - services: [{name: web}, {name: api, ports: 443, real_servers: post, check: https}]
the monitor's port:
  - {services: [{name: web, ports: 9443}], error: [such as 9444]}
  - ha_web_monitor_port: 9444
weights by hostvars:
  - ini: "[web]; web1 ha_web_weight=3"
    warning: [weight in real_servers]
  - services:
      - {name: web, scheduler: rr, real_servers: &all [web2, {name: web1, weight: "{{ hostvars.web1.ha_web_weight }}"}]}
    warning: ["scheduler: wrr"]
  - services: [{name: web, scheduler: wrr, real_servers: *all}]
a large network:
  - {ini: "[web]; web2 ansible_host=192.0.3.22", warning: ["web2 (192.0.3.22): probably not"]}
  - ha_web_vip: 192.0.2.100/23
another network:
  - ini: "[web]; web2 ansible_host=192.0.2.222"
    ha_web_address: "{{ ansible_host }}/25"
    error: ["web2 (192.0.2.222): not in the directors' network 192.0.2.0/25"]
  - services: [{name: web, forwarding: tun}]
variables that nobody reads:
  - ini: "HA_WEB_VRID=7; ha_web_ports=81; nginx_vhosts=[]; [directors:vars]; nginx_gzip=no"
    warning: [mean ha_web_vrid, the key ports, mean nginx_sites, no host of the group web]
  - {ini: "ha_web_vrid=7; [web:vars]; nginx_gzip=no", services: [{name: web, ports: 81}]}
services of a group that is not asked:
  - {ini: "[post:vars]; ha_web_virtual_services=[{'name': 'web'}]", warning: [Set it for the group all]}
  - ini: "ha_web_virtual_services=[{'name': 'web'}]"
all roles at once, and the topology:
  - ha_web_vrid: 300
    nginx_sites: [{name: shop, domains: [shop.example.org]}]
    apache_virtual_hosts: [{name: shop, docroot: /srv/shop}]
    php_pools: [{name: www, maxchildren: 5}]
    eaccelerator_settings: {shm_sise: 32}
    monitor_users: [{name: anna, role: viewer, Password: correct horse battery}]
    nfs_threads: many
    error: [ha_web_vrid, server_names, document_root, max_children, shm_size, mean password, a whole number]
  - ha_web_vrid: 30
    nginx_sites: [{name: shop, server_names: [shop.example.org]}]
    apache_virtual_hosts: [{name: shop, document_root: /srv/shop}]
    php_pools: [{name: www, max_children: 5}]
    eaccelerator_settings: {shm_size: 32}
    monitor_users: [{name: anna, role: viewer, password: correct horse battery}]
    nfs_threads: 8
roles of directors:
  - ini: "ha_web_firewall=yes; [directors:vars]; ipvsadm_manage=yes"
    firewall_allow: [{port: [25]}]
    ipvsadm_scope: {nets: []}
    keepalived_interface: "eth0:1"
    error: [mean ports, unknown key 'nets', name of an interface]
  - {ini: ha_web_firewall=yes, firewall_allow: [{ports: [25]}], keepalived_interface: eth0}
one host of many:
  - ini: "[web]; web1 size=1m; web2 size=huge"
    nginx_client_max_body_size: "{{ size }}"
    error: ["web2: 1 error in the settings of nginx"]
  - ini: "[web]; web1 size=1m; web2 size=1g"
templates of roles:
  - monitor_key: "{{ lookup('file', '/nonexistent') }}"
    php_settings: {memory_limit: "{{ memory }}"}
    error: [/nonexistent, "'memory' is undefined"]
  - {monitor_key: null, memory: 64M}
sessions:
  - {php_sessions: shared, error: [Write a mapping]}
  - {php_sessions: {store: shared, path: /srv/ha-web/shared/sessions}, warning: [group storage]}
  - ini: "[storage]; post1"
  - php_pools: [{name: www}, {name: blog, user: blog, uid: 2001, gid: 2001}]
    error: ['{name: shared, mode: "0751"}']
  - ha_web_shares: [{name: shared, mode: "0751"}]
a VIP for each director:
  - {ini: "[directors]; lvs2 ha_web_vip=192.0.2.101", error: [further VIPs belong in ha_web_virtual_services]}
  - {ini: "", services: [{name: web}, {name: other, address: 192.0.2.101}]}
clusters that share a list:
  - groups: &two "[directors]; lvs[1:2]; [web]; web[1:2]; [live]; lvs1; web1; [test]; lvs2; web2"
    ini: "[live:vars]; n=1; [test:vars]; n=2"
    services: [{name: web, address: "192.0.2.10{{ n }}", real_servers: "{{ groups.web }}"}]
    warning: [set ha_web_cluster]
    summary: [web1 web2]
  - ini: "[live:vars]; n=1; ha_web_cluster=live; [test:vars]; n=2; ha_web_cluster=test"
    error: [web1 belongs to another cluster, "real_servers: web."]
  - {services: [{name: web, address: "192.0.2.10{{ n }}", real_servers: web}], warning: [its own ha_web_vrid]}
  - {ha_web_vrid: "{{ n }}", summary: ["192.0.2.101:80", "192.0.2.102:80"]}
a cluster of which only the other has a name:
  - {groups: *two, ini: "[test:vars]; ha_web_cluster=test", warning: [in a group for each]}
  - {ha_web_cluster: "{{ 'test' if 'test' in group_names else 'live' }}", error: [its own addresses]}
  - ini: "[test:vars]; ha_web_vip=192.0.2.101; ha_web_vrid=52"
an interface for each director:
  - ini: "[directors]; lvs1 nic=eth0; lvs2 nic=ens3"
    routers: [{name: one, interface: "{{ nic }}"}]
    warning: ["interface: {lvs1: ..., lvs2: ...}"]
  - routers: [{name: one, interface: {lvs1: eth0, lvs2: ens3}}]
groups that are almost ours:
  - groups: "[directors]; lvs[1:2]; [web]; web[1:2]; [Storage_Servers]; post1; [monitoring]; post1; [monitored]; lvs1"
    ha_web_applications: [{name: shop, source: /etc, shared: [data]}]
    error: [group replicated_storage]
    warning: ["make it a child: [storage:children]"]
  - groups: "[directors]; lvs[1:2]; [web]; web[1:2]; [storage]; post1; [retierd]; post1"
    warning: [the group retired has no host]
  - groups: "[directors]; lvs[1:2]; [web]; web[1:2]; [storage]; post1; [monitors]; lvs1; [replicatedStorage]; lvs2"
    warning: [the group monitor has no host, the group replicated_storage has no host]
  - groups: "[directors]; lvs[1:2]; [web]; web[1:2]; [storage]; post1; [monitors]; lvs1; [monitor:children]; monitors"
a source that is not there:
  - {ha_web_applications: [{name: shop, source: shop.tar.gz}], warning: ['"shop.tar.gz" does not exist, relative to']}
  - {ha_web_applications: [{name: shop, source: /none/shop.git}], warning: [does not exist. Put it there]}
  - ha_web_applications: [{name: shop, source: "git@git.example.org:shop.git"}]
a day that has passed:
  - {ha_web_tasks: [{name: sale, command: "true", schedule: 2020-04-01 09:00}], warning: [never comes again]}
  - ha_web_tasks: [{name: sale, command: "true", schedule: 04-01 09:00}]
