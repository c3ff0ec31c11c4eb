# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Prepare a kernel for IPVS, and manage static virtual services
    version_added: 0.1.0
    description:
      - Loads the IPVS modules the declared services need, now and at every boot, sets the IPVS sysctls and
        installs ipvsadm.
      - On the directors of a topology, keepalived fills the table. With O(ipvsadm_manage), the role also manages static
        services without health checks, with or without a topology, and restores them at boot.
      - A static service that keepalived manages on the host, through the topology or any configuration file, is refused
        before anything is changed.
    options:
      ipvsadm_manage:
        description:
          - Whether the role manages the static services.
          - When it turns false again, they are no longer restored at boot. The running table stays as it is.
        version_added: 0.2.0
        type: bool
        default: false
      ipvsadm_services:
        description:
          - The static services, all with their destinations, as M(lvs.ha_web.ipvs) takes them as C(services) with
            C(state=exact).
        version_added: 0.2.0
        type: list
        elements: dict
        default: []
      ipvsadm_scope:
        description:
          - The VIPs and firewall marks on which undeclared services are removed, as the module's C(scope).
          - Outside of it, a service that is no longer declared stays until the next boot.
        version_added: 0.2.0
        type: dict
        default: {}
      ipvsadm_sync_daemons:
        description:
          - The daemons that synchronise connections with other directors, as the module's C(sync_daemons). An empty
            list stops them. If unset, they are left alone.
        version_added: 0.2.0
        type: list
        elements: dict
      ipvsadm_timeouts:
        description: The connection timeouts, as the module's C(timeouts).
        version_added: 0.2.0
        type: dict
        default: {}
      ipvsadm_drain_timeout:
        description: Seconds that a destination gets to finish its connections before it is removed.
        version_added: 0.2.0
        type: int
        default: 0
      ipvsadm_conntrack:
        description:
          - Whether netfilter's connection tracking sees the connections of IPVS (C(net.ipv4.vs.conntrack)).
          - Without it, rules that masquerade or otherwise change the source of packets do not touch them. With it they
            do, and the site's own rules must leave out what goes to real servers.
        version_added: 0.2.0
        type: bool
        default: false
  uninstall:
    short_description: Uninstall the role and restore the node's previous state
    version_added: 0.3.0
    description:
      - Sysctls get their previous values, or the kernel's defaults, and static services are removed from the table.
        Modules stay loaded until the next boot.
    options: {}
