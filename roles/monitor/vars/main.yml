# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__monitor_steps:
  install:
    - apt: {name: [gunicorn, logrotate, nginx, openssl, procps, python3-flask]}
    - user: {name: "{item}"}
      each: [ha-web-monitor, "{{ __monitor_web_user }}"]
    - file: {path: "{{ __monitor_folder }}", state: directory}
    # They have the names and addresses of its users.
    - file: {path: "{{ __monitor_logs }}", state: directory, group: "{{ __monitor_web_user }}", mode: "0750"}
    - file: {path: "{{ __monitor_tls }}", state: directory, mode: "0700"}
    - copy: {content: "{item[content]}", dest: "{{ __monitor_tls }}/{item[file]}", mode: "0600"}
      each: "{{ __monitor_config.tls_files }}"
      secret: true
    # The names of a self-signed certificate.
    - template: {src: request.conf.j2, dest: "{{ __monitor_tls }}/request.conf"}
      present: "{{ monitor_certificate | length == 0 }}"
  run:
    # The keys of the monitor's hosts stay while one is off.
    - file: {path: "{{ __monitor_peers }}", state: directory}
      purge: "*"
    - copy: {content: "{item[pem]}\n", dest: "{{ __monitor_peers }}/{item[host]}.pem"}
      each: "{{ __monitor_trusted }}"

    - apt: {name: [prometheus]}
      when: "{{ __monitor_page }}"
    - apt: {name: [libnginx-mod-http-auth-pam]}
      restarts: ha-web-monitor-front
      when: "{{ monitor_pam_service | length > 0 }}"

    # The URLs and logins of mail, webhook and heartbeat.
    - apt: {name: [ca-certificates]}
      when: "{{ __monitor_config.checks_certificates }}"
    - file: {path: "{{ __monitor_channels_folder }}", state: directory, group: ha-web-monitor, mode: "0750"}
      purge: "*"
    - copy:
        content: "{item[secrets]}"
        dest: "{{ __monitor_channels_folder }}/{item[name]}.json"
        group: ha-web-monitor
        mode: "0640"
      each: "{{ __monitor_config.channels }}"
      secret: true
      restarts: ha-web-monitor-{item[name]}

    # The service.
    - template: {src: config.json.j2, dest: "{{ __monitor_folder }}/config.json", group: ha-web-monitor, mode: "0640"}
      read_by: ha-web-monitor
      restarts: "{{ __monitor_channels }}"
    - copy:
        content: "{{ __monitor_secret }}\n"
        dest: "{{ __monitor_folder }}/secret"
        group: ha-web-monitor
        mode: "0640"
      secret: true
      read_by: ha-web-monitor
    - copy:
        content: "{{ __monitor_trusted | map(attribute='pem') | join('\n') }}\n"
        dest: "{{ __monitor_folder }}/peers.pem"
      read_by: ha-web-monitor
    - template: {src: ha-web-monitor.socket.j2, dest: /etc/systemd/system/ha-web-monitor.socket}
      restarts: ha-web-monitor.socket
    - template: {src: ha-web-monitor.service.j2, dest: /etc/systemd/system/ha-web-monitor.service}
      restarts: ha-web-monitor
    - template: &channel {src: ha-web-monitor-channel.service.j2, dest: "/etc/systemd/system/{item}.service"}
      each: "{{ __monitor_channels }}"
      restarts: "{item}"
    - {template: *channel, each: "{{ __monitor_unused_channels }}", present: false}
    - template: {src: logrotate.j2, dest: /etc/logrotate.d/ha-web-monitor}

    # The page and its front, which listens on VIPs that another director holds, also to test its configuration.
    - file: {path: "{{ __monitor_share }}/page", state: directory}
      purge: "**"
      present: "{{ __monitor_page }}"
    - copy: {src: page/, dest: "{{ __monitor_share }}/page"}
      when: "{{ __monitor_page }}"
    - sysctl:
        sysctl_file: /etc/sysctl.d/60-ha-web-monitor.conf
        values: "{{ __monitor_config.sysctl }}"
      present: "{{ __monitor_page }}"
    - file: {path: "{{ __monitor_tls }}/{item}", mode: "0600"}
      each: [key.pem, certificate.pem]
      read_by: ha-web-monitor-front
    - template: {src: nginx.conf.j2, dest: "{{ __monitor_folder }}/nginx.conf", validate: "{{ __monitor_test }} %s"}
      read_by: ha-web-monitor-front
    - template: {src: ha-web-monitor-front.service.j2, dest: /etc/systemd/system/ha-web-monitor-front.service}
      restarts: ha-web-monitor-front

    - template: {src: "{item}.j2", dest: "/etc/systemd/system/{item}"}
      each: [ha-web-monitor-certificate.service, ha-web-monitor-certificate.timer]
      present: &self_signed "{{ monitor_certificate | length == 0 }}"
    - systemd_service: {name: ha-web-monitor-certificate.timer, state: started, enabled: true}
      present: *self_signed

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
    - systemd_service: &running {name: "{item}", state: started, enabled: true}
      each: "{{ __monitor_channels }}"
      program: /usr/local/bin/ha-web
    - {systemd_service: *running, each: "{{ __monitor_unused_channels }}", present: false}
  users:
    - template: {src: users.j2, dest: "{{ __monitor_users_file }}", group: "{{ __monitor_web_user }}", mode: "0640"}
      secret: true
      present: "{{ __monitor_page }}"
      when: "{{ __monitor_has_users or not __monitor_page }}"
__monitor_role:
  name: monitor
  owns:
    - "{{ __monitor_folder }}"
    # Up to 0.5.0.
    - /usr/lib/ha-web-monitor
    - "{{ __monitor_share }}"
    - "{{ __monitor_state }}"
    - "{{ __monitor_logs }}"
  # Of the package, which leaves them behind.
  users: [prometheus]
  groups: [prometheus]

# That of the collection.
__monitor_version: 0.7.0

# The hosts that serve the page, and those that run the service: all directors too.
__monitor_pages: "{{ ha_web_topology.monitor.hosts }}"
__monitor_hosts: "{{ (__monitor_pages + ha_web_topology.directors | map(attribute='name')) | unique }}"
# The host that runs the tasks that are needed once per cluster.
__monitor_first: "{{ (__monitor_hosts + ha_web_topology.groups.all + [inventory_hostname])
  | select('in', ansible_play_batch) | first }}"
__monitor_page: "{{ inventory_hostname in __monitor_pages }}"
# The units that tell people.
__monitor_channels: "{{ __monitor_config.channels | map(attribute='name') | map('regex_replace', '^', 'ha-web-monitor-')
  | list }}"
__monitor_unused_channels: "{{ ['ha-web-monitor-mail', 'ha-web-monitor-webhook', 'ha-web-monitor-heartbeat']
  | reject('in', __monitor_channels) | list }}"
__monitor_director: "{{ inventory_hostname in groups['directors'] }}"
__monitor_port: "{{ ha_web_topology.monitor.port }}"
__monitor_address: "{{ ha_web_topology.nodes[inventory_hostname].management_address }}"

# What Prometheus scrapes.
__monitor_nodes: "{{ __monitor_config.service.nodes }}"
__monitor_tiers: "{{ __monitor_config.service.tiers }}"
__monitor_ports: "{{ __monitor_config.service.web_ports }}"

# The secret and the first user's hash, from any host that has them; or else new ones, which differ at each use.
__monitor_stored: "{{ __monitor_kept.results | map(attribute='stdout', default='') | join('\n') }}"
__monitor_stored_hash: "{{ __monitor_stored | regex_search('(?m)(?<=^admin:)[$].+$') or '' }}"
__monitor_stored_or_new:
  secret: "{{ __monitor_stored | regex_search('(?m)^[0-9a-f]{64}$')
    or lookup('ansible.builtin.password', '/dev/null', chars=['digits', 'abcdef'], length=64) }}"
  hash: "{{ __monitor_stored_hash }}"
  password: "{{ '' if __monitor_stored_hash
    else lookup('ansible.builtin.password', '/dev/null', chars=['digits', 'ascii_letters'], length=24) }}"

# Safari refuses more.
__monitor_certificate_days: 825
# What 0.5.0 has stored of a host that is off is its certificate.
__monitor_pem: (?s)-----BEGIN (?:PUBLIC KEY|CERTIFICATE)-----.+?-----END [A-Z ]+-----
__monitor_read: "{{ hostvars[__monitor_first]['__monitor_certificates'].results | selectattr('stdout', 'defined')
  | selectattr('stdout') }}"
__monitor_known: "{{ (__monitor_read + __monitor_stored_certificates.results | default([])) | sort(attribute='item') }}"
__monitor_trusted: "{{ dict(__monitor_known | map(attribute='item') | zip(__monitor_known | map(attribute='stdout')
  | map('regex_search', __monitor_pem))) | dict2items('host', 'pem') | selectattr('pem') }}"

__monitor_folder: /etc/ha-web-monitor
__monitor_tls: "{{ __monitor_folder }}/tls"
__monitor_peers: "{{ __monitor_tls }}/peers"
__monitor_users_file: "{{ __monitor_folder }}/users"
__monitor_channels_folder: "{{ __monitor_folder }}/channels"
__monitor_share: /usr/share/ha-web-monitor
__monitor_state: /var/lib/ha-web-monitor
__monitor_logs: /var/log/ha-web-monitor
__monitor_socket: /run/ha-web-monitor/service.sock
__monitor_run: /run/ha-web-monitor-front
__monitor_prometheus_unit: /etc/systemd/system/prometheus.service.d/ha-web.conf
__monitor_channel_textfile: /var/lib/prometheus/node-exporter/ha_web_%j.prom
__monitor_rules: /etc/prometheus/ha-web.rules.yml
# Not www-data: PHP on the same host could tell the service that it is an operator.
__monitor_web_user: ha-web-monitor-front
# HTTP/2 is a parameter of listen before nginx 1.25, and a directive since.
__monitor_http2_by_listen: "{{ (__packages_version.stdout or '0') is version('1.25', '<') }}"

# That of the role exporter on web servers.
__monitor_peer_fact: exporter_peer_secret
__monitor_secret: "{{ __monitor_credentials.secret }}"
__monitor_new_password: "{{ not monitor_users and not monitor_pam_service and __monitor_credentials.password != '' }}"
__monitor_has_users: "{{ __monitor_page and not monitor_pam_service }}"
# nginx -t creates its runtime files, so it runs in a mount namespace of its own.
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
