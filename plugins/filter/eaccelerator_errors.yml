# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: eaccelerator_errors
  short_description: Check the variables of the role eaccelerator (deprecated)
  version_added: 0.2.0
  author: The lvs.ha_web authors (@lvs)
  description: Also reports directives that have no equivalent on this PHP. Each error names variable and remedy.
  positional: version
  options:
    _input:
      description: The variables of the role C(eaccelerator), and in C(php) those of the role C(php), without prefixes.
      type: dict
      required: true
    version: {description: The version of PHP., type: str, required: true}

EXAMPLES: |
  result: "{{ {'provider': 'auto', 'settings': {}} | lvs.ha_web.eaccelerator_errors('5.3') }}"

RETURN:
  _value:
    description: The report; empty if there are no errors.
    type: str
