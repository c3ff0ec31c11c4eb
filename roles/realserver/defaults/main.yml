# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
realserver_interface: "{{ ha_web_topology.overlay.interface
  or ansible_facts | lvs.ha_web.interface_with(__realserver_self.address) }}"
realserver_table: 1100
realserver_direct: []
