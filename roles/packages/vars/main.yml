# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__packages_role: {name: packages}
__packages_steps:
  - copy: {src: ha-web-keep.service, dest: /etc/systemd/system/ha-web-keep.service}
    restarts: ha-web-keep
  - systemd_service: {name: ha-web-keep, state: started, enabled: true}
    program: /usr/local/bin/ha-web

__packages_distribution: "{{ ansible_facts['distribution'] | default('Debian') }}"
