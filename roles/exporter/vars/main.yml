# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__exporter_steps: "{{ __exporter_steps_of_all + (__exporter_steps_of_directors if __exporter_directs else [])
  + __exporter_steps_of_search }}"
__exporter_steps_of_all:
  - apt:
      name: "{{ __exporter_config.daemons | map(attribute='unit') + (['openssl'] if __exporter_certified else []) }}"
  - apt: {name: [python3, nftables]}
  - file: {path: "{{ __exporter_filter | dirname }}", state: directory}
  - template: {src: filter.service.j2, dest: /etc/systemd/system/ha-web-metrics-filter.service}
  - template: {src: filter.nft.j2, dest: "{{ __exporter_filter }}", validate: nft --check --file %s}
    read_by: ha-web-metrics-filter
  - systemd_service: {name: ha-web-metrics-filter, state: started, enabled: true}
    status: nft list table inet ha_web_metrics
  - file: {path: "{{ __exporter_links }}", state: directory}
    when: "{{ __exporter_config.links | length > 0 }}"
  - file: {path: "{item[path]}", src: "{item[src]}", state: link, force: true}
    each: "{{ __exporter_config.links }}"
  # They listen at the management address alone.
  - file: {path: "/etc/systemd/system/{item[unit]}.service.d", state: directory}
    each: "{{ __exporter_config.daemons }}"
  - template: {src: exporter.conf.j2, dest: "/etc/systemd/system/{item[unit]}.service.d/ha-web.conf"}
    each: "{{ __exporter_config.daemons }}"
    restarts: "{item[unit]}"
  - template: {src: ha-web-disks.service.j2, dest: /etc/systemd/system/ha-web-disks.service}
    restarts: ha-web-disks
  - template: {src: "{item}.j2", dest: "/etc/systemd/system/{item}"}
    each: [ha-web-certificates.timer, ha-web-certificates.service]
    restarts: ha-web-certificates.timer
    when: "{{ __exporter_certified }}"
  # nginx serves the opcode cache's metrics, the requests that clear it, and the output of tasks.
  - template:
      src: opcache.conf.j2
      dest: /etc/nginx/ha-web.d/exporter.conf
      mode: "0600"
      validate: "{{ __exporter_validate }}"
    secret: true
    read_by: nginx
    present: "{{ __exporter_caches or __exporter_scheduled }}"
    when: "{{ __exporter_web }}"
  # What visitors get.
  - template: {src: requests.conf.j2, dest: /etc/nginx/ha-web.d/requests.conf, validate: "{{ __exporter_validate }}"}
    read_by: nginx
    when: "{{ __exporter_web and __exporter_fact.stdout != '' }}"
  - template: {src: ha-web-sites.service.j2, dest: /etc/systemd/system/ha-web-sites.service}
    restarts: ha-web-sites
    present: "{{ __exporter_web }}"
  - systemd_service: {name: ha-web-sites, state: started, enabled: true}
    program: /usr/local/bin/ha-web
    present: "{{ __exporter_web }}"
  - systemd_service: {name: "{item[unit]}", state: started, enabled: true}
    each: "{{ __exporter_config.daemons }}"
  - systemd_service: {name: ha-web-disks, state: started, enabled: true}
    program: /usr/local/bin/ha-web
  - systemd_service: {name: ha-web-certificates.timer, state: started, enabled: true}
    when: "{{ __exporter_certified }}"
# The readers of keepalived's state and of the IPVS table.
__exporter_steps_of_directors:
  - apt: {name: [iproute2]}
  - group: {name: "{{ __exporter_user }}"}
  - user: {name: "{{ __exporter_user }}", group: "{{ __exporter_user }}"}
  # Readers replace their files there.
  - file: {path: "{{ __exporter_textfiles }}", state: directory, group: "{{ __exporter_user }}", mode: "0775"}
  - copy: {content: "{{ __exporter_config.director }}\n", dest: "{{ __exporter_configuration }}"}
    restarts: &readers [ha-web-notify, ha-web-ipvs-reader]
  - template: {src: "{item}.service.j2", dest: "/etc/systemd/system/{item}.service"}
    each: *readers
    restarts: "{item}"
  - systemd_service: {name: "{item}", state: started, enabled: true}
    program: /usr/local/bin/ha-web
    each: *readers
# The search for .htaccess files that PHP has written since the last run.
__exporter_steps_of_search:
  - template: {src: "{item}.j2", dest: "/etc/systemd/system/{item}"}
    each: [ha-web-htaccess.timer, ha-web-htaccess.service]
    restarts: ha-web-htaccess.timer
    present: "{{ __exporter_web }}"
  - systemd_service: {name: ha-web-htaccess.timer, state: started, enabled: true}
    present: "{{ __exporter_web }}"
__exporter_role:
  name: exporter
  owns:
    # Up to 0.5.0.
    - /usr/lib/ha-web-exporter
    - "{{ __exporter_configuration | dirname }}"
    - "{{ __exporter_state }}"
    - "{{ __exporter_textfiles }}/ha_web_keepalived.prom"
    - "{{ __exporter_textfiles }}/ha_web_ipvs.prom"
    - "{{ __exporter_textfiles }}/ha_web_certificates.prom"
    - "{{ __exporter_textfiles }}/ha_web_acme.prom"
    - "{{ __exporter_textfiles }}/ha_web_htaccess.prom"
    - "{{ __exporter_textfiles }}/ha_web_update*.prom"
    - "{{ __exporter_requests }}*"
  # Of the packages, which leave them behind.
  directories: ["{{ __exporter_textfiles }}"]
  users: [prometheus]
  groups: [prometheus]

__exporter_enabled: "{{ ha_web_topology.monitor.enabled | default(false) }}"
__exporter_directs: "{{ 'directors' in group_names }}"
__exporter_web: "{{ 'web' in group_names }}"
__exporter_certified: "{{ __exporter_web or __exporter_directs or 'monitor' in group_names }}"
__exporter_address: "{{ ha_web_topology.nodes[inventory_hostname].management_address }}"
__exporter_cache: "{{ __exporter_fact.stdout | default('{}', true) | from_json }}"
# Native eAccelerator has no metrics.
__exporter_caches: "{{ __exporter_cache.provider | default('') == 'compat' and __exporter_cache.admin_path != '' }}"
__exporter_scheduled: "{{ 'scheduler' in ha_web_topology.nodes[inventory_hostname].roles }}"

__exporter_user: ha-web-exporter
__exporter_textfiles: /var/lib/prometheus/node-exporter
__exporter_filter: /etc/ha-web-exporter/filter.nft
__exporter_links: /etc/ha-web-exporter/textfiles
__exporter_configuration: /etc/ha-web-exporter/director.json
# Of the role apache.
__exporter_search: /etc/apache2/ha-web-search.json
__exporter_state: /var/lib/ha-web-exporter
# The package nginx rotates it with its own logs.
__exporter_requests: /var/log/nginx/ha-web-requests.log
# With all of nginx's configuration, in which this file takes the place of the one it replaces.
__exporter_validate: >-
  sh -c 'umask 022; trap "rm -f $0.all" EXIT;
  sed "s#include /etc/nginx/ha-web.d/.*#include $0;#" /etc/nginx/nginx.conf > $0.all && nginx -t -q -c $0.all'
  %s
