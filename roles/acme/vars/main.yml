# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# load.yml sets __acme_config and __acme_keys. Uninstall does without them.
__acme_steps:
  - apt: {name: [uacme, ca-certificates, openssl, python3]}
  - file: {path: "{item}", state: directory, mode: "0700"}
    each: [/etc/ha-web-acme, /etc/ha-web-acme/nginx, "{{ __acme_state }}"]
  - file: {path: "{{ __acme_command }}", src: /usr/local/bin/ha-web, state: link, force: true}
  - copy: {content: "{{ __acme_config.script }}", dest: /etc/ha-web-acme/dns-hook, mode: "0700"}
    secret: true
    present: "{{ __acme_config.script | length > 0 }}"
  - copy: {content: "{{ __acme_keys.text }}", dest: "{{ __acme_state }}/keys.json", mode: "0600"}
    secret: true
  - copy: {content: "{{ __acme_config.text }}", dest: /etc/ha-web-acme/config.json, mode: "0600"}
    secret: true
  - template: {src: "{item}.j2", dest: "/etc/systemd/system/{item}"}
    each: [ha-web-acme.service, ha-web-acme-boot.service]
  - template: {src: ha-web-acme.timer.j2, dest: /etc/systemd/system/ha-web-acme.timer}
    restarts: ha-web-acme.timer
  - systemd_service: {name: ha-web-acme-boot, enabled: true}
__acme_timer_steps:
  - systemd_service: {name: ha-web-acme.timer, state: started, enabled: true}
__acme_role:
  name: acme
  owns:
    - "{{ __acme_state }}"
    - /etc/ha-web-acme
    - "{{ __acme_deploying | dirname }}"
    - /var/lib/prometheus/node-exporter/ha_web_acme.prom

__acme_state: /var/lib/ha-web-acme
# `ha-web-acme fetch` removes it.
__acme_deploying: /run/ha-web-acme/deploying
__acme_command: /usr/local/sbin/ha-web-acme
__acme_servers: "{{ ha_web_topology.groups.web | default([inventory_hostname]) }}"
# It asks and orders for all.
__acme_leader: "{{ ansible_play_batch | select('in', __acme_servers) | map('extract', hostvars)
  | selectattr('__acme_config', 'defined') | map(attribute='inventory_hostname') | first }}"
