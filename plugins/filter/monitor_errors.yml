# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: monitor_errors
  short_description: Check the variables of the role monitor (deprecated)
  version_added: 0.3.0
  author: The lvs.ha_web authors (@lvs)
  description: Reads certificate and key on the controller. No error shows a password.
  options:
    _input: {type: dict, required: true, description: "The role's variables, without their prefix."}

EXAMPLES: |
  result: "{{ values | lvs.ha_web.monitor_errors }}"

RETURN:
  _value:
    description: The errors with their remedies; empty if there are none.
    type: str
