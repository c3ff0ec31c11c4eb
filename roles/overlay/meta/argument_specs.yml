# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Connect rented hosts by WireGuard, and make each director an entrance
    version_added: 0.6.0
    description:
      - For clusters with C(ha_web_overlay). Apply it to all their hosts in one play, before all roles but C(firewall).
    options:
      overlay_max_round_trip:
        description: Milliseconds. A new host that is further from another is refused; for others it is a warning.
        type: int
        default: 5
      overlay_connection_rate:
        description:
          - New connections per second that an entrance balances. It limits what a SYN flood can add to the IPVS table.
          - An entrance that is a real server answers the rest itself. Another one drops them.
        type: int
        default: 2000
  uninstall:
    short_description: Uninstall the role and restore the node's previous state
    version_added: 0.6.0
    description:
      - Removes the interfaces, the rules, the unit and the host's key.
    options: {}
