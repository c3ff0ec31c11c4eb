# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Let directors hand connections over to each other when the VIP moves
    version_added: 0.1.0
    description:
      - A director balances packets for a VIP even if it no longer holds the VIP, and passes packets of unknown
        connections to the other directors. So requests in flight during a failover are answered instead of being
        refused or lost.
      - For services by direct routing and tunnelling. With NAT the replies must pass the director that knows the
        connection, which the VIP decides.
    options:
      handover_enabled:
        description: Whether to set up handover. If false, the role removes its configuration.
        type: bool
        default: true
  uninstall:
    short_description: Uninstall the role and restore the node's previous state
    version_added: 0.3.0
    description:
      - Removes the routes, the nftables rules, the unit and the sysctls.
    options: {}
