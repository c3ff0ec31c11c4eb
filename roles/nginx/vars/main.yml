# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# prepare.yml sets __nginx_config. Uninstall does without it, and so needs neither certificates nor a topology.
__nginx_steps:
  - apt: {name: [nginx, logrotate]}
  # Its workers hold the keys of TLS, so they are not PHP's user. By its groups they read what they serve.
  - group: {name: ha-web-httpd, gid: 60999}
  - user: {name: ha-web-nginx, group: www-data, groups: ha-web-httpd, append: true}
  # Its logs have visitors' addresses and URLs, and Debian gives them to www-data. Workers open them after a rotation.
  - group: {name: ha-web-nginx, system: true}
  - user: {name: ha-web-nginx, group: www-data, groups: ha-web-nginx, append: true}
  - file: {path: /var/log/nginx, state: directory, group: ha-web-nginx, mode: "0750"}
  # For configuration that other roles and users add.
  - file: {path: /etc/nginx/ha-web.d, state: directory}
  # New certificates get new file names, so a rejected configuration leaves the old ones working. nginx keeps those in
  # memory until the reload.
  - file: {path: /etc/nginx/tls, state: directory, mode: "0700"}
    purge: "*"
  - copy: {content: "{item[content]}", dest: "{item[path]}", mode: "0600"}
    each: "{{ __nginx_config.certificates }}"
    secret: true
    read_by: nginx
  # It runs only while requests wait, so nothing restarts it.
  - template: {src: queue.service.j2, dest: /etc/systemd/system/ha-web-queue.service}
    present: "{{ __nginx_config.queue is truthy }}"
  - template: {src: queue.socket.j2, dest: /etc/systemd/system/ha-web-queue.socket}
    present: "{{ __nginx_config.queue is truthy }}"
    restarts: ha-web-queue.socket
  - systemd_service: {name: ha-web-queue.socket, state: started, enabled: true}
    present: "{{ __nginx_config.queue is truthy }}"
  - template: {src: cache-lock.service.j2, dest: /etc/systemd/system/ha-web-cache-lock.service}
    present: "{{ __nginx_config.cache_lock is truthy }}"
    restarts: ha-web-cache-lock
  - systemd_service: {name: ha-web-cache-lock, state: started, enabled: true}
    program: /usr/local/bin/ha-web
    present: "{{ __nginx_config.cache_lock is truthy }}"
  - template: {src: nginx.conf.j2, dest: /etc/nginx/nginx.conf, validate: "{{ __nginx_validate }}"}
    read_by: nginx
  - file: {path: /etc/systemd/system/nginx.service.d, state: directory}
  - template: {src: nginx.service.conf.j2, dest: /etc/systemd/system/nginx.service.d/ha-web.conf}
  - systemd_service: {name: nginx, state: started, enabled: true}
    watch: [/etc/nginx, /etc/ha-web-acme/nginx]
__nginx_role:
  name: nginx
  marks: [/etc/nginx/ha-web.d]
  replaces: [/etc/nginx/tls/*]
  owns: [/var/cache/ha-web-nginx, /var/cache/ha-web-uploads, /var/lib/nginx/ha-web-*]

# nginx reports a line number in a temporary file. So also print that line, and the variable that it comes from: the
# last line before it that begins with #:. The check creates missing logs, so it gets the daemon's umask.
__nginx_validate: >-
  sh -c 'umask 022; words=$(nginx -t -q -c "$0" 2>&1) && exit;
  line=$(echo "$words" | sed --quiet "s/.*:\([0-9]*\)$/\1/p" | head --lines=1);
  { echo "$words"; sed --quiet "/^ *#: /h;${line:-999999}{x;G;s/^ *#: \(.*\)\n */In \1: /p;q}" "$0"; } >&2;
  exit 1' %s
