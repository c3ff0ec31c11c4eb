# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: php_errors
  short_description: Check the variables of the role php (deprecated)
  version_added: 0.2.0
  author: The lvs.ha_web authors (@lvs)
  description: Each error names the variable and the remedy.
  positional: removed, wanted, known, version
  options:
    _input: {description: The variables of the role C(php) without their prefix., type: dict, required: true}
    removed: {description: Names of set variables; obsolete ones are errors., type: list, elements: str, default: []}
    wanted: {description: The packages to install., type: list, elements: str, default: []}
    known: {description: The packages that apt has; empty to skip that check., type: list, elements: str, default: []}
    version: {description: The PHP version of O(wanted)., type: str, default: ""}

EXAMPLES: |
  result: "{{ {'pools': [{'name': 'www'}], 'settings': {}, 'sessions': {}, 'extensions': []} | lvs.ha_web.php_errors }}"

RETURN:
  _value:
    description: The report; empty if there are no errors.
    type: str
