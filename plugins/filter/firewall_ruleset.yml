# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: firewall_ruleset
  short_description: Compute the parts of a host's nftables ruleset (deprecated)
  version_added: 0.2.0
  author: The lvs.ha_web authors (@lvs)
  description: Joins the ports of the topology, of the role P(lvs.ha_web.firewall#role) and of an earlier ruleset.
  positional: openings, former
  options:
    _input: {description: The role's variables without their prefix., type: dict, required: true}
    openings: {description: The node's C(openings) in the topology., type: list, elements: dict, default: []}
    former: {description: The text of an earlier ruleset whose ports stay open., type: str, default: ""}

EXAMPLES: |
  parts: "{{ {'ssh_ports': [22], 'ssh_from': [], 'allow': [], 'raw': []} | lvs.ha_web.firewall_ruleset }}"

RETURN:
  _value:
    description: The parts, as nft expressions.
    type: dict
    contains:
      sets: {description: "Balanced traffic, with C(name), C(of), C(ip), C(type) and C(elements).", type: list}
      unported: {description: Rules of services that use every port of an address., type: list}
      raw: {description: The user's raw rules., type: list}
      rules: {description: "All other rules, with C(match), C(comment) and C(why).", type: list}
      record: {description: Comment lines that tell a later call what is open., type: list}
