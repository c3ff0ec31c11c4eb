# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__quarantine_steps: "{{ __quarantine_settings_steps + __quarantine_service_steps }}"
__quarantine_settings_steps:
  - apt: {name: [nftables]}
  - file: {path: /etc/ha-web, state: directory}
  - copy: {content: "{{ __quarantine_config.text }}", dest: /etc/ha-web/quarantine.json}
    restarts: ha-web-quarantine
__quarantine_service_steps:
  - template: {src: quarantine.service.j2, dest: /etc/systemd/system/ha-web-quarantine.service}
    restarts: ha-web-quarantine
  - systemd_service: {name: ha-web-quarantine, state: started, enabled: true}
    program: /usr/local/bin/ha-web
__quarantine_role:
  name: quarantine
  owns: [/var/lib/ha-web-quarantine, /run/ha-web-quarantine, /etc/ha-web-exporter/textfiles/quarantine]

__quarantine_config: "{{ lookup('lvs.ha_web.role', 'quarantine') }}"
