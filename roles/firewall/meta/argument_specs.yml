# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Open on every node what the cluster needs, and nothing else
    version_added: 0.2.0
    description:
      - Derives from the topology what a node must accept, and loads it with nftables as a table of its own,
        C(inet ha_web), now and at every boot. Everything else that is addressed to the node is dropped.
      - What is no longer declared stays open until the entry point C(close) runs, after the directors.
    options:
      ha_web_firewall:
        description:
          - Whether the role manages a firewall at all; by default only with C(ha_web_overlay). The same for all hosts.
          - When it turns false again, the table, its unit and its file are removed.
        type: bool
      firewall_ssh_ports:
        description: The SSH ports. By default the one that Ansible connects to.
        type: list
        elements: str
        default: ["{{ ansible_port | default(22) }}"]
      firewall_ssh_from:
        description:
          - Addresses and networks that may use O(firewall_ssh_ports). An empty list allows all.
          - The role refuses rules that would block Ansible's own connection.
        type: list
        elements: str
        default: []
      firewall_monitor_from:
        description:
          - Addresses and networks that may reach the monitor's page, beside its own hosts. An empty list allows all.
        type: list
        elements: str
        default: []
        version_added: 0.6.0
      firewall_allow:
        description:
          - What else to accept, a list of mappings with C(protocol), C(ports), C(from), C(to), C(interface) and
            C(comment). The role's README shows them.
          - Firewall-mark services must be listed here, on directors and real servers, because only the rules that set
            the marks know their ports.
        type: list
        elements: dict
        default: []
      firewall_raw:
        description:
          - Raw nft rules at the top of the input chain, one per item. They take effect at once.
        type: list
        elements: str
        default: []
  close:
    short_description: Close the ports that are no longer declared
    version_added: 0.2.0
    description:
      - To be run after the directors, which must have stopped sending to the removed services.
    options: {}
  uninstall:
    short_description: Uninstall the role and restore the node's previous state
    version_added: 0.3.0
    description:
      - Removes the ruleset and its unit. Other nftables tables stay.
    options: {}
