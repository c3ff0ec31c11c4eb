# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__monitor_steps:
  install:
    - apt: {name: [gunicorn, logrotate, nginx, openssl, procps, python3-flask, python3-prometheus-client]}
    - user: {name: ha-web-monitor}
    - file: {path: "{item}", state: directory}
      each: ["{{ __monitor_folder }}", "{{ __monitor_logs }}"]
    - file: {path: "{{ __monitor_tls }}", state: directory, mode: "0700"}
    - copy: {content: "{item[content]}", dest: "{{ __monitor_tls }}/{item[file]}", mode: "0600"}
      each: "{{ monitor_certificate | lvs.ha_web.monitor_given(monitor_key) }}"
      secret: true
    # What the host makes a certificate for.
    - template: {src: request.conf.j2, dest: "{{ __monitor_tls }}/request.conf"}
      present: "{{ monitor_certificate | length == 0 }}"
  peers:
    - file: {path: "{{ __monitor_peers }}", state: directory}
      purge: "*"
      keep: "{{ __monitor_hosts | product(['.pem']) | map('join') }}"
    - copy: {content: "{item[content]}", dest: "{{ __monitor_peers }}/{item[file]}"}
      each: "{{ hostvars[__monitor_first]['__monitor_certificates'].results | lvs.ha_web.monitor_trusted }}"
  run:
    - apt: {name: [prometheus]}
      when: "{{ __monitor_page }}"
    - apt: {name: [libnginx-mod-http-auth-pam]}
      restarts: ha-web-monitor-front
      when: "{{ monitor_pam_service | length > 0 }}"

    # The service. Each file comes before those that need it, so that it can still start after an interrupted upgrade.
    - file: {path: "{item}", state: directory}
      each: ["{{ __monitor_program }}/ha_web_monitor", "{{ __monitor_shared }}"]
      purge: "**"
    - template: {src: config.json.j2, dest: "{{ __monitor_folder }}/config.json", group: ha-web-monitor, mode: "0640"}
      read_by: ha-web-monitor
    - copy: {src: "{{ role_path }}/../../plugins/module_utils/{item}", dest: "{{ __monitor_shared }}/{item}"}
      each: [_atomic_write.py, _track_files.py]
      read_by: ha-web-monitor
    - copy: {src: service/ha_web_monitor/, dest: "{{ __monitor_program }}/ha_web_monitor"}
      read_by: ha-web-monitor
    - copy:
        content: "{{ __monitor_secret }}\n"
        dest: "{{ __monitor_folder }}/secret"
        group: ha-web-monitor
        mode: "0640"
      secret: true
      read_by: ha-web-monitor
    - file: {path: "{{ __monitor_folder }}/peers.pem", mode: "0644"}
      read_by: ha-web-monitor
    - template: {src: "{item}.j2", dest: "/etc/systemd/system/{item}"}
      each: [ha-web-monitor.socket, ha-web-monitor.service]
      restarts: ha-web-monitor
    - template: {src: logrotate.j2, dest: /etc/logrotate.d/ha-web-monitor}

    # The page and its front, which listens on VIPs that another director holds, also to test its configuration.
    - file: {path: "{{ __monitor_share }}/page", state: directory}
      purge: "**"
      present: "{{ __monitor_page }}"
    - copy: {src: page/, dest: "{{ __monitor_share }}/page"}
      when: "{{ __monitor_page }}"
    - sysctl:
        sysctl_file: /etc/sysctl.d/60-ha-web-monitor.conf
        values: "{{ __monitor_made.addresses[1:] | lvs.ha_web.nonlocal_bind }}"
      present: "{{ __monitor_page }}"
    - file: {path: "{{ __monitor_tls }}/{item}", mode: "0600"}
      each: [key.pem, certificate.pem]
      read_by: ha-web-monitor-front
    - template: {src: nginx.conf.j2, dest: "{{ __monitor_folder }}/nginx.conf", validate: "{{ __monitor_test }} %s"}
      read_by: ha-web-monitor-front
    - template: {src: ha-web-monitor-front.service.j2, dest: /etc/systemd/system/ha-web-monitor-front.service}
      restarts: ha-web-monitor-front

    # The history.
    - copy: {src: rules.yml, dest: "{{ __monitor_rules }}", validate: promtool check rules %s}
      read_by: prometheus
      when: "{{ __monitor_page }}"
    - template: {src: prometheus.yml.j2, dest: /etc/prometheus/prometheus.yml, validate: promtool check config %s}
      read_by: prometheus
      when: "{{ __monitor_page }}"
    - template: {src: prometheus.default.j2, dest: /etc/default/prometheus}
      restarts: prometheus
      when: "{{ __monitor_page }}"
    - file: {path: "{{ __monitor_prometheus_unit | dirname }}", state: directory}
      when: "{{ __monitor_page }}"
    - template: {src: prometheus.conf.j2, dest: "{{ __monitor_prometheus_unit }}"}
      restarts: prometheus
      present: "{{ __monitor_page }}"

    # Requests wait at the socket while the service starts.
    - systemd_service: {name: "{item}", state: started, enabled: true}
      each: [ha-web-monitor.socket, ha-web-monitor, ha-web-monitor-front]
    - systemd_service: {name: prometheus, state: started, enabled: true}
      when: "{{ __monitor_page }}"
  users:
    - template: {src: users.j2, dest: "{{ __monitor_users_file }}", group: "{{ __monitor_web_user }}", mode: "0640"}
      secret: true
      present: "{{ __monitor_page }}"
      when: "{{ __monitor_has_users or not __monitor_page }}"
__monitor_role:
  name: monitor
  owns:
    - "{{ __monitor_folder }}"
    - "{{ __monitor_program }}"
    - "{{ __monitor_share }}"
    - "{{ __monitor_state }}"
    - "{{ __monitor_logs }}"
  # Of the package, which leaves them behind.
  users: [prometheus]
  groups: [prometheus]

# That of the collection.
__monitor_version: 0.5.0

# Who has the page, and who takes part: all directors besides.
__monitor_pages: "{{ ha_web_topology.monitor.hosts }}"
__monitor_hosts: "{{ (__monitor_pages + ha_web_topology.directors | map(attribute='name')) | unique }}"
# Who does for its cluster what is done once.
__monitor_first: "{{ (__monitor_hosts + ha_web_topology.groups.all + [inventory_hostname])
  | select('in', ansible_play_batch) | first }}"
__monitor_page: "{{ inventory_hostname in __monitor_pages }}"
__monitor_director: "{{ inventory_hostname in groups['directors'] }}"
__monitor_port: "{{ ha_web_topology.monitor.port }}"
__monitor_address: "{{ ha_web_topology.nodes[inventory_hostname].management_address }}"

__monitor_wishes:
  users: "{{ monitor_users }}"
  names: "{{ monitor_names }}"
  certificate: "{{ monitor_certificate }}"
  key: "{{ monitor_key }}"
  pam_service: "{{ monitor_pam_service }}"
  retention: "{{ monitor_retention }}"
  retention_size: "{{ monitor_retention_size }}"
  alertmanagers: "{{ monitor_alertmanagers }}"
  preempt: "{{ keepalived_preempt | default(true) | bool }}"
  version: "{{ __monitor_version }}"
__monitor_errors: "{{ __monitor_wishes | lvs.ha_web.monitor_errors }}"
__monitor_made: "{{ ha_web_topology
  | lvs.ha_web.monitor_configuration(ha_web_topology.groups, inventory_hostname, __monitor_wishes) }}"

# What Prometheus asks.
__monitor_nodes: "{{ __monitor_made.service.nodes }}"
__monitor_tiers: "{{ __monitor_made.service.tiers }}"
__monitor_ports: "{{ __monitor_made.service.web_ports }}"

__monitor_folder: /etc/ha-web-monitor
__monitor_tls: "{{ __monitor_folder }}/tls"
__monitor_peers: "{{ __monitor_tls }}/peers"
__monitor_users_file: "{{ __monitor_folder }}/users"
__monitor_program: /usr/lib/ha-web-monitor
__monitor_share: /usr/share/ha-web-monitor
__monitor_state: /var/lib/ha-web-monitor
__monitor_logs: /var/log/ha-web-monitor
__monitor_socket: /run/ha-web-monitor/service.sock
__monitor_run: /run/ha-web-monitor-front
__monitor_prometheus_unit: /etc/systemd/system/prometheus.service.d/ha-web.conf
__monitor_rules: /etc/prometheus/ha-web.rules.yml
__monitor_shared: "{{ __monitor_program }}/ansible_collections/lvs/ha_web/plugins/module_utils"
__monitor_web_user: www-data
# Debian 12 has nginx 1.22, which knows HTTP/2 as a parameter of listen; 1.25 made it a directive.
__monitor_http2_by_listen: "{{ ansible_facts['distribution_major_version'] == '12' }}"

# That of the role exporter on web servers.
__monitor_peer_fact: exporter_peer_secret
__monitor_secret: "{{ __monitor_credentials.secret }}"
__monitor_has_users: "{{ __monitor_page and not monitor_pam_service }}"
__monitor_accounts: "{{ monitor_users | lvs.ha_web.monitor_accounts(__monitor_credentials) }}"
__monitor_hashes: "{{ __monitor_accounts.hashes }}"
# nginx tests where it would put its files: in a room of its own, which nothing of this run disturbs.
__monitor_test: >-
  unshare --mount sh -c 'umask 022 && mount -t tmpfs none /run && mkdir {{ __monitor_run }} && nginx -t -q -c "$0"'

# What a browser may do for the page. Whatever is not named is forbidden.
__monitor_policy:
  - default-src 'none'
  - script-src 'self'
  - style-src 'self'
  - "img-src 'self' data:"
  - font-src 'self'
  - connect-src 'self'
  - manifest-src 'self'
  - base-uri 'none'
  - form-action 'none'
  - frame-ancestors 'none'
# Those of the role nginx.
__monitor_ciphers:
  - ECDHE-ECDSA-AES128-GCM-SHA256
  - ECDHE-RSA-AES128-GCM-SHA256
  - ECDHE-ECDSA-AES256-GCM-SHA384
  - ECDHE-RSA-AES256-GCM-SHA384
  - ECDHE-ECDSA-CHACHA20-POLY1305
  - ECDHE-RSA-CHACHA20-POLY1305
