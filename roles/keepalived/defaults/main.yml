# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
keepalived_interface: "{{ ha_web_topology.overlay.interface
  or ansible_facts | lvs.ha_web.interface_with(__keepalived_address) }}"
keepalived_listen: 3.5
keepalived_preempt: true
keepalived_preempt_delay: 5
keepalived_restart: false
keepalived_drain_timeout: 30
keepalived_drain_reload: [nginx]
