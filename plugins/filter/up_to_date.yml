# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: up_to_date
  short_description: The web servers that have an application's newest release
  version_added: 0.5.0
  author: The lvs.ha_web authors (@lvs)
  description: Internal to the role C(application); it may change in any release.
  positional: name
  options:
    _input: {description: Results of the step V(look) of M(lvs.ha_web.release)., type: list, required: true}
    name: {description: The application., type: str, required: true}

EXAMPLES: |
  servers: "{{ answers | lvs.ha_web.up_to_date('blog') }}"

RETURN:
  _value: {description: Their names., type: list, elements: str}
