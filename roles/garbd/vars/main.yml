# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__garbd_steps:
  - apt: {name: [galera-arbitrator-4]}
  - systemd_service: {name: garb, enabled: false}
  - user: {name: "{{ __garbd_user }}"}
  - file: {path: "{{ __garbd_config.folder }}", state: directory, group: "{{ __garbd_user }}", mode: "0750"}
  - copy: {content: "{item[content]}", dest: "{item[path]}", group: "{{ __garbd_user }}", mode: "0640"}
    each:
      - {path: "{{ __garbd_config.key }}", content: "{{ __mariadb_secrets.key | default('') }}"}
      - {path: "{{ __garbd_config.certificate }}", content: "{{ __mariadb_secrets.certificate | default('') }}"}
    secret: true
    restarts: ha-web-garbd
  - template: {src: garbd.service.j2, dest: /etc/systemd/system/ha-web-garbd.service}
    restarts: ha-web-garbd
  - systemd_service: {name: ha-web-garbd, state: started, enabled: true}
__garbd_role: {name: garbd, owns: [/etc/ha-web-garbd, /var/lib/ha-web-garbd]}

__garbd_config: "{{ lookup('lvs.ha_web.role', 'garbd') }}"
__garbd_user: ha-web-garbd
