# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: sites_in_transition
  short_description: Sites with the ports that directors still send to, and without redirects to new ones
  version_added: 0.5.0
  author: The lvs.ha_web authors (@lvs)
  description: Internal to the role C(nginx); it may change in any release.
  positional: transition
  options:
    _input:
      description: The variable C(nginx_sites).
      type: raw
      required: true
    transition:
      description: Of P(lvs.ha_web.ports_in_transition#filter).
      type: dict
      required: true

EXAMPLES: |
  result: "{{ nginx_sites | lvs.ha_web.sites_in_transition({'awaited': [443], 'former': []}) }}"

RETURN:
  _value:
    description: The sites.
    type: raw
