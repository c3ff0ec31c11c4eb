# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__node_steps:
  package:
    - file: {path: "{item}", state: directory}
      each: "{{ ['/usr/lib/ha-web'] + __node_package.folders }}"
      diff: false
    - copy: {src: "{item[src]}", dest: "{item[dest]}", mode: "{item[mode]}"}
      each: "{{ __node_package.files }}"
      diff: false
    # The switch. The check leaves the bytecode, with which each process starts sooner and takes less memory.
    - template:
        src: ha-web.j2
        dest: /usr/local/bin/ha-web
        mode: "0755"
        validate: >-
          sh -c 'umask 022; /usr/bin/python3 -m compileall -qf {{ __node_package.folder }} && sync -f /usr/lib' %s
  status:
    - file: {path: "{item}", state: directory}
      each: [/etc/ha-web, /var/lib/ha-web/metrics]
    - copy: {content: "{{ __node_status.text }}", dest: /etc/ha-web/node.json}
      diff: false
    - template: {src: report@.service.j2, dest: /etc/systemd/system/ha-web-report@.service}
      present: &reports "{{ ha_web_topology.status_port > 0 }}"
    - template: {src: report.socket.j2, dest: /etc/systemd/system/ha-web-report.socket}
      restarts: ha-web-report.socket
      present: *reports
    - systemd_service: {name: ha-web-report.socket, state: started, enabled: true}
      present: *reports
    # Also for what is installed later.
    - file: {path: "{item}", state: directory}
      each: [/etc/needrestart, /etc/needrestart/conf.d]
    - template: {src: needrestart.conf.j2, dest: /etc/needrestart/conf.d/ha-web.conf}
    - template: {src: unattended-upgrades.j2, dest: /etc/apt/apt.conf.d/99ha-web}
    - template: {src: updates.service.j2, dest: /etc/systemd/system/ha-web-updates.service}
    - template: {src: updates.timer.j2, dest: /etc/systemd/system/ha-web-updates.timer}
      restarts: ha-web-updates.timer
    - systemd_service: {name: ha-web-updates, enabled: true}
    - systemd_service: {name: ha-web-updates.timer, state: started, enabled: true}
  # A time service that the host has is left alone. Two cannot be installed together.
  host:
    - apt: {name: [logrotate]}
    - systemd_service: {name: logrotate.timer, state: started, enabled: true}
      when: "{{ __packages_may_rotate | default(false) }}"
    - template: {src: trim-logs.service.j2, dest: /etc/systemd/system/ha-web-trim-logs.service}
    - template: {src: trim-logs.timer.j2, dest: /etc/systemd/system/ha-web-trim-logs.timer}
      restarts: ha-web-trim-logs.timer
    - systemd_service: {name: ha-web-trim-logs.timer, state: started, enabled: true}
    - apt: {name: [systemd-timesyncd]}
      when: &keeps_time "{{ __packages_lack_time_service | default(false) }}"
    - systemd_service: {name: systemd-timesyncd, state: started, enabled: true}
      when: *keeps_time
__node_role:
  name: node
  owns:
    - /usr/local/bin/ha-web
    - /usr/lib/ha-web
    - /var/lib/ha-web/metrics
    - /var/lib/ha-web/updates
# How the names of these packages begin.
__node_restarting: [keepalived, ipvsadm, nftables, nginx, libnginx-, apache2, libapache2-, php, mariadb-, galera-,
                    glusterfs-, nfs-, rpcbind]

__node_package: "{{ lookup('lvs.ha_web.role', 'node') }}"
__node_status: "{{ lookup('lvs.ha_web.role', 'node', status=true) }}"
