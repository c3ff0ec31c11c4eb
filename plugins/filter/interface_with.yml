# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: interface_with
  short_description: Find the network interface that holds an address
  version_added: 0.1.0
  author: The lvs.ha_web authors (@lvs)
  description: Searches a host's facts for the interface with this primary or secondary IP address.
  positional: address
  options:
    _input: {description: C(ansible_facts) with the subset C(network)., type: dict, required: true}
    address: {description: The IPv4 or IPv6 address., type: str, required: true}

EXAMPLES: |
  interface: "{{ ansible_facts | lvs.ha_web.interface_with(ha_web_address) }}"

RETURN:
  _value: {description: The interface's name in the kernel., type: str}
