# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: apache_errors
  short_description: Validate Apache's settings (deprecated)
  version_added: 0.2.0
  author: The lvs.ha_web authors (@lvs)
  description: Checks the role's variables, and that its ports are free. Contacts no host.
  positional: removed, listeners, found
  options:
    _input:
      description: The variables of P(lvs.ha_web.apache#role) without their prefix, and C(pools) for C(php_pools).
      type: dict
      required: true
    removed: {description: "Names of variables that are set, to find obsolete ones.", type: list, default: []}
    listeners: {description: The node's C(listeners) in the topology., type: list, elements: dict, default: []}
    found: {description: Output of C(ss --no-header --listening --tcp --numeric --processes)., type: str, default: ""}

EXAMPLES: |
  result: "{{ settings | lvs.ha_web.apache_errors }}"

RETURN:
  _value:
    description: Each error with its variable and remedy; empty if there are none.
    type: str
