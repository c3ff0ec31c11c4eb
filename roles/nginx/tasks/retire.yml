# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Internal. nginx answers without them.
- name: Stop the request queue and the page cache's lock, and remove their units
  lvs.ha_web.ensure:
    steps:
      - systemd_service: {name: "{item}", state: started, enabled: true}
        each: [ha-web-queue.socket, ha-web-cache-lock]
      - file: {path: "/etc/systemd/system/{item}"}
        each: [ha-web-queue.socket, ha-web-queue.service, ha-web-cache-lock.service]
    present: false
