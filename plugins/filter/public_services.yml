# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: public_services
  short_description: The virtual services at the addresses that visitors reach
  version_added: 0.6.0
  author: The lvs.ha_web authors (@lvs)
  description: Internal. In an overlay each service is listed once for each entrance.
  positional: absent
  options:
    _input: {description: The normalised topology., type: dict, required: true}
    absent: {description: The directors to leave out., type: list, elements: str, required: true}

EXAMPLES: |
  result: "{{ ha_web_topology | lvs.ha_web.public_services([]) }}"

RETURN:
  _value: {description: The services., type: list, elements: dict}
