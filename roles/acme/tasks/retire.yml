# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Its nginx goes on with the certificates that it has.
- name: Stop ordering certificates, and remove the account's key
  lvs.ha_web.ensure:
    steps:
      - systemd_service: {name: "{item}", state: started, enabled: true}
        each: [ha-web-acme.timer, ha-web-acme-boot]
      - file: {path: "{item}"}
        each: ["{{ __acme_state }}/keys.json", /etc/ha-web-acme/config.json, /etc/ha-web-acme/dns-hook]
      - file: {path: "{{ __acme_command }}"}
      - file: {path: "/etc/systemd/system/{item}"}
        each: [ha-web-acme.timer, ha-web-acme.service, ha-web-acme-boot.service]
    present: false
