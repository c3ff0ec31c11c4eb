# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: adopted
  short_description: Convert keepalived.conf or ldirectord.cf to an inventory
  version_added: 0.4.0
  author: The lvs.ha_web authors (@lvs)
  description: Used by the playbook C(lvs.ha_web.adopt). Settings without an inventory variable become raw lines.
  positional: addresses
  options:
    _input: {description: The text of each director's file by host name., type: dict, required: true}
    addresses: {description: Each director's addresses if its file names none., type: dict, default: {}}

EXAMPLES: |
  result: "{{ {'lvs1': lookup('file', 'keepalived.conf')} | lvs.ha_web.adopted({'lvs1': ['192.0.2.11']}) }}"

RETURN:
  _value: {description: "The C(inventory), and in C(left) what could not be converted.", type: dict}
