# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Prepare a web server for direct routing, tunnels and NAT
    version_added: 0.1.0
    description:
      - With direct routing and tunnelling a packet reaches the real server still addressed to the VIP. The role puts
        the VIPs on the loopback and keeps them out of ARP, now and at every boot.
      - It decapsulates tunnelled packets, and announces an MSS that fits the tunnel.
      - With C(ha_web_nat_gateway) it routes the replies of NAT services, and nothing else, back through the director.
    options:
      realserver_interface:
        description:
          - The network interface that faces the directors.
          - By default the one that holds the host's own address.
        type: str
        default: "{{ ha_web_topology.overlay.interface
          or ansible_facts | lvs.ha_web.interface_with(__realserver_self.address) }}"
      realserver_table:
        description:
          - The first routing table and rule priority that the role uses. Tunnels use this one, and each NAT gateway
            one of the following.
        version_added: 0.2.0
        type: int
        default: 1100
      realserver_direct:
        description:
          - Addresses and networks that connect to NAT real servers without a VIP. Replies to them bypass the
            director, as replies to the directors' own addresses always do.
        version_added: 0.2.0
        type: list
        elements: str
        default: []
  release:
    short_description: Remove undeclared VIPs, tunnels and NAT routes
    version_added: 0.1.0
    description:
      - Removes the VIPs, tunnels and NAT routes that an earlier run has set up for services that the host no longer
        serves.
      - To be run after the directors, which must have stopped sending.
    options: {}
  retire:
    short_description: Clean up a former real server
    version_added: 0.2.0
    description:
      - Removes VIPs, tunnels, routes, units, scripts and the sysctl file. The ARP sysctls return to the values of the
        host's other files, or to the kernel's defaults.
      - Needs no topology. To be run after the directors, which must have stopped sending.
    options: {}
  uninstall:
    short_description: Uninstall the role and restore the node's previous state
    version_added: 0.3.0
    description:
      - Removes VIPs, tunnels and routes with their units, and restores the ARP sysctls. To be run when no director
        sends to the host any more.
    options: {}
