# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: without_redirects_to
  short_description: Sites without their redirects to HTTPS on some ports
  version_added: 0.5.0
  author: The lvs.ha_web authors (@lvs)
  description: Internal to the role C(nginx); it may change in any release.
  positional: ports
  options:
    _input:
      description: The variable C(nginx_sites).
      type: raw
      required: true
    ports:
      description: Ports that clients cannot reach yet.
      type: list
      required: true

EXAMPLES: |
  result: "{{ nginx_sites | lvs.ha_web.without_redirects_to([443]) }}"

RETURN:
  _value:
    description: The sites.
    type: raw
