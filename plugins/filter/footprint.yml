# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: footprint
  short_description: Everything that a role's steps may change
  version_added: 0.4.0
  author: The lvs.ha_web authors (@lvs)
  description: Steps with undefined variables are left out. M(lvs.ha_web.ensure) records them when it runs them.
  positional: lists
  options:
    _input: {description: "As O(lvs.ha_web.ensure#module:role).", type: dict, required: true}
    lists: {description: "The steps, or several lists of steps by name.", type: raw, required: true}

EXAMPLES: |
  result: "{{ {'name': 'shop'} | lvs.ha_web.footprint(shop_steps) }}"

RETURN:
  _value: {description: "An item of O(lvs.ha_web.found#module:roles).", type: dict}
