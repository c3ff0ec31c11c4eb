# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: VRRP failover and the health-checked IPVS table
    version_added: 0.1.0
    description:
      - Runs keepalived on the directors. VIPs, virtual services, priorities and peers come from the topology.
      - On other hosts of a virtual router it runs keepalived for VRRP alone, without IPVS.
    options:
      keepalived_interface:
        description:
          - The network interface for VRRP adverts, the VIPs and the synchronisation of connections.
          - By default the one that holds the host's own address.
        type: str
        default: "{{ ha_web_topology.overlay.interface
          or ansible_facts | lvs.ha_web.interface_with(__keepalived_address) }}"
      keepalived_listen:
        description:
          - Seconds to listen for foreign adverts with one of our VRIDs, before anything is changed. The role fails if
            it hears one.
          - It waits at least three advert intervals of our slowest router. V(0) turns the check off.
          - A VRID that the host uses already is not checked again.
        type: float
        default: 3.5
      keepalived_preempt:
        description:
          - Whether a director takes the VIPs from one of lower priority when it comes back.
          - Without it the VIPs stay where they are until their holder fails.
        type: bool
        default: true
      keepalived_preempt_delay:
        description:
          - Seconds a director that has just started waits before it takes the VIPs.
          - It needs them to check the health of the servers and to learn the connections its peer serves.
        type: float
        default: 5
      keepalived_restart:
        description:
          - Restart keepalived in this run, for changes that a reload does not take up.
          - A director is restarted only while another healthy one can take the VIPs, and the run goes on when its
            services have their servers again. A keepalived that has been replaced by another version is restarted so
            in any case.
        type: bool
        default: false
      keepalived_drain_timeout: &drain_timeout
        description:
          - Seconds that servers which leave the topology get to finish their connections (entry point C(drain)), before
            the directors forget them and cut what is left.
          - V(0) does not wait. It ends earlier when there has been no active connection for a second.
        version_added: 0.2.0
        type: int
        default: 30
      keepalived_drain_reload: &drain_reload
        description:
          - systemd units that are reloaded, where they run, on servers that leave and stand in the groups C(web) or
            C(retired). Daemons that close idle connections and finish the others when they are reloaded, as nginx
            and apache do, end a drain early and spare clients a connection that is cut.
        version_added: 0.2.0
        type: list
        elements: str
        default: [nginx]
  drain:
    short_description: Drain the servers that leave the pool
    version_added: 0.2.0
    description:
      - Servers that the kernel's table holds and the topology no longer declares get the weight 0. So do those whose
        forwarding changes, and those of services that keepalived no longer manages.
      - Of a service whose servers all leave, the new ones are put into the table first.
      - To be run on all directors at once, before any of them gets its new configuration.
    options:
      keepalived_drain_timeout: *drain_timeout
      keepalived_drain_reload: *drain_reload
  standby:
    short_description: Put a director on standby, or end its standby
    version_added: 0.3.0
    description:
      - Through a file that keepalived watches, so that it outlasts a reload, a restart and a reboot. A director on
        standby is still a backup, unless preemption is off; then it is one again as soon as its VIPs have moved.
      - It refuses where no other director is ready to take the VIPs.
      - Connections of the last moments before the move stay with the director that gives them up, which gets their
        packets from the others. The role waits for them, C(keepalived_drain_timeout) seconds at most.
      - Virtual routers with hosts of their own do not move. On a host that is no director it does nothing.
    options:
      keepalived_standby:
        description: Whether the director gives up its VIPs. With V(false) it waits for those that it has by priority.
        type: bool
        required: true
  uninstall:
    short_description: Uninstall keepalived
    version_added: 0.3.0
    description:
      - keepalived.conf comes back as it was found. Where other directors stay, that is, are not in the run, one of
        them must be ready to take the VIPs, and takes them first; otherwise the role refuses.
    options: {}
