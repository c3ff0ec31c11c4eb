# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Faster: most tests are not about it.
ha_web_reload_in_turn: false
ha_web_vip: 10.90.1.100
# Each fault proves that it lets through what the cluster needs.
ha_web_firewall: true
# Only what the monitor needs: the others cost idle time, without which adverts are late. Scenario default has them.
exporter_collectors: []
monitor_users:
  - {name: olga, role: operator, password: 'turns & "drains": 100%'}

ha_web_virtual_routers:
  - name: outside
    track_scripts: [uplink]
# Scripts pass while their file is there, which prepare.yml creates. Each run a second costs the embedded engine 4 % of
# its only processor, and an engine without idle time delays adverts: so there are few scripts, and they run seldom.
ha_web_scripts:
  - {name: uplink, script: /usr/bin/test -e /var/lib/lab/uplink, interval: 3, fall: 1}

page_check: &page
  type: http
  urls:
    - {path: /health}
    - {path: /static.txt, regex: "a file of web"}
    - {path: /release.txt, digest: auto}
# For the fault web-server-script-says-no, which only the soak injects.
script_check: {type: misc, script: /usr/bin/test -e /var/lib/lab/web2}

lab_services:
  - name: web
    check: *page
    real_servers:
      - name: web1
      - name: web2
        checks: "{{ [page_check] + lookup('ansible.builtin.env', 'HA_WEB_SOAK') | ternary([script_check], []) }}"
      - name: web3
    # Lost with the last server, won back with the third.
    quorum: 2
    hysteresis: 1
    sorry_server: sorry
ha_web_virtual_services: "{{ lab_services_above | default([]) + lab_services }}"
