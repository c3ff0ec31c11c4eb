# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__floating_address_steps:
  - apt: {name: "{{ __floating_address_config.packages }}"}
  - file: {path: /etc/ha-web-floating-address, state: directory, mode: "0700"}
  - copy:
      content: "{{ __floating_address_config.text }}"
      dest: /etc/ha-web-floating-address/settings.json
      mode: "0600"
      validate: /usr/local/bin/ha-web floating-address check %s
    diff: false
    restarts: ha-web-floating-address
  - template: {src: floating-address.service.j2, dest: /etc/systemd/system/ha-web-floating-address.service}
    restarts: ha-web-floating-address
  - systemd_service: {name: ha-web-floating-address, state: started, enabled: true}
    program: /usr/local/bin/ha-web
__floating_address_role:
  name: floating_address
  owns:
    - /etc/ha-web-floating-address
    - /var/lib/prometheus/node-exporter/ha_web_floating_address.prom
    - /var/lib/ha-web/metrics/ha_web_floating_address.prom

__floating_address_config: "{{ lookup('lvs.ha_web.role', 'floating_address') }}"
