# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__releases_steps:
  - file: {path: "{{ __releases_settings | dirname }}", state: directory, mode: "0700"}
  - copy:
      content: "{{ {'host': inventory_hostname, 'hosts': ha_web_topology.releases, 'key': __releases_key} | to_json }}"
      dest: "{{ __releases_settings }}"
      mode: "0600"
    diff: false
    restarts: ha-web-releases
  - template: {src: releases.service.j2, dest: /etc/systemd/system/ha-web-releases.service}
    restarts: ha-web-releases
  - systemd_service: {name: ha-web-releases, state: started, enabled: true}
    program: /usr/local/bin/ha-web
__releases_role:
  name: releases
  owns:
    - "{{ __releases_settings | dirname }}"
    - /var/lib/ha-web-releases
    - /var/lib/prometheus/node-exporter/ha_web_wordpress.prom
    - /var/lib/ha-web/metrics/ha_web_wordpress.prom

__releases_settings: /etc/ha-web-releases/settings.json
# A key that a server has goes before a new one.
__releases_key: "{{ (ha_web_topology.releases | select('in', ansible_play_hosts) | map('extract', hostvars)
  | map(attribute='__releases_keys.results', default=[]) | flatten | selectattr('stdout', 'defined')
  | map(attribute='stdout') | min).split() | last }}"
