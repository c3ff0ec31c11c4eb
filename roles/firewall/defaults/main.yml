# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
firewall_ssh_ports: ["{{ ansible_port | default(22) }}"]
firewall_ssh_from: []
firewall_monitor_from: []
firewall_allow: []
firewall_raw: []
