# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__packages_role: {name: packages}
__packages_steps:
  - file: {path: /usr/local/lib/ha-web, state: directory}
  - copy: {src: keep, dest: /usr/local/lib/ha-web/keep, mode: "0755"}
    restarts: ha-web-keep
  - copy: {src: ha-web-keep.service, dest: /etc/systemd/system/ha-web-keep.service}
    restarts: ha-web-keep
  - systemd_service: {name: ha-web-keep, state: started, enabled: true}

__packages_distribution: "{{ ansible_facts['distribution'] | default('Debian') }}"
