# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# An engine that stands still for a second moves no VIP and ends no session: nobody takes the time of a failover here.
ha_web_advert_interval: 1

# The clients come over eth1; the real servers are on eth0, where NAT's answers go to the gateway.
ha_web_virtual_routers:
  - name: outside
    interface: eth1
    addresses: {lvs1: 10.91.16.11, lvs2: 10.91.16.12}
    vips:
      [10.91.16.100, 10.91.16.101, 10.91.16.102, 10.91.16.103, 10.91.16.104, 10.91.16.105, 10.91.16.106, 10.91.16.107]
  - name: outside6
    interface: eth1
    addresses: {lvs1: "fd00:91:16::11", lvs2: "fd00:91:16::12"}
    vips: ["fd00:91:16::100", "fd00:91:16::101", "fd00:91:16::102"]
  - {name: inside, vips: [10.91.17.254]}
  - {name: inside6, vips: ["fd00:91:17::fe"]}
  - {name: cache, hosts: [web2, web3], vips: [10.91.17.200]}
ha_web_sync_groups:
  - {name: all, routers: [outside, outside6, inside, inside6]}
ha_web_nat_gateway: [10.91.17.254, "fd00:91:17::fe"]

ha_web_failover_mail: {to: [ops@example.org], relay: 10.91.17.21, port: 9025}

ha_web_firewall: true
# Scenario monitor has it.
ha_web_monitor: false
# Who marks packets knows their ports, and nobody else.
firewall_allow:
  - {protocol: tcp, ports: [8081, 8082], to: [10.91.16.103], comment: the service marked}

# MISC_CHECK and FILE_CHECK look at files on the directors.
ha_web_track_files:
  - {name: drain, file: /run/drain}
ha_web_bfd:
  - {name: web1, neighbor: 10.91.17.21, interval: 1, multiplier: 3}

lab_weighted:
  - {name: web1, weight: 1}
  - {name: web2, weight: 2}
  - {name: web3, weight: 3}
lab_by_port: {type: tcp}

ha_web_virtual_services:
  - {name: dr, address: 10.91.16.100, scheduler: rr, check: "{{ lab_by_port }}"}
  - name: nat
    address: 10.91.16.101
    scheduler: wrr
    forwarding: nat
    real_servers: "{{ lab_weighted | map('combine', {'port': 8000}) }}"
    check: "{{ lab_by_port }}"
  - {name: tun, address: 10.91.16.102, scheduler: sh, forwarding: tun, check: "{{ lab_by_port }}"}
  - {name: dr6, address: "fd00:91:16::100", scheduler: mh, check: "{{ lab_by_port }}"}
  - name: nat6
    address: fd00:91:16::101
    scheduler: rr
    forwarding: nat
    real_servers: "{{ lab_weighted | map('combine', {'port': 8000, 'weight': 1}) }}"
    check: "{{ lab_by_port }}"
  - {name: tun6, address: "fd00:91:16::102", scheduler: rr, forwarding: tun, check: "{{ lab_by_port }}"}
  - name: udp
    address: 10.91.16.101
    ports: [9000]
    protocol: udp
    scheduler: rr
    forwarding: nat
    check: {type: udp, payload: "00", reply: true}
  # Both ports together: what stays on one server with persistence does so on both.
  - name: marked
    fwmark: 1
    router: outside
    scheduler: rr
    persistence_timeout: 60
    checks: [{type: tcp, port: 8081}, {type: tcp, port: 8082}]
  - {name: sticky, address: 10.91.16.104, scheduler: rr, persistence_timeout: 60, check: "{{ lab_by_port }}"}
  - name: networks
    address: 10.91.16.105
    scheduler: rr
    persistence_timeout: 60
    persistence_netmask: 255.255.255.240
    check: "{{ lab_by_port }}"
  - {name: held, address: 10.91.16.106, real_servers: "{{ lab_weighted }}", check: "{{ lab_by_port }}"}

  # One for each kind of check. The web server serves them all; the check speaks to something else on web1, which the
  # test breaks. The answer of the sorry server comes back by NAT, that of the real server goes directly.
  - name: tcp
    address: 10.91.16.107
    ports: [9101]
    forwarding: tun
    real_servers: [web1]
    sorry_server: {name: web2, forwarding: nat, port: 8000}
    check: {type: tcp, port: 9001}
  - {name: ping, address: 10.91.16.107, ports: [9102], real_servers: [web1], check: {type: ping}}
  - name: udp-reply
    address: 10.91.16.107
    ports: [9103]
    real_servers: [web1]
    check: {type: udp, port: 9000, payload: "ff00", reply: "ff00"}
  - name: smtp
    address: 10.91.16.107
    ports: [9104]
    real_servers: [web1]
    check: {type: smtp, port: 9025, helo: lvs.example.org}
  - name: dns
    address: 10.91.16.107
    ports: [9105]
    real_servers: [web1]
    check: {type: dns, port: 9053, query_name: www.example.org, query_type: A}
  - name: https
    address: 10.91.16.107
    ports: [9106]
    real_servers: [web1]
    check: {type: https, port: 9443, path: /, status: 200}
  - name: misc
    address: 10.91.16.107
    ports: [9107]
    real_servers: [web1]
    check: {type: misc, script: /usr/local/bin/weight-of web1, dynamic_weight: true}
  - name: file
    address: 10.91.16.107
    ports: [9108]
    real_servers: [web1]
    check: {type: file, track_file: drain, weight: 1}
  - {name: bfd, address: 10.91.16.107, ports: [9109], real_servers: [web1], check: {type: bfd, bfd: web1}}
