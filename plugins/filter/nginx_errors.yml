# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: nginx_errors
  short_description: Validate nginx's settings (deprecated)
  version_added: 0.2.0
  author: The lvs.ha_web authors (@lvs)
  description: Checks sites, routes, pools and certificates. Contacts no host.
  positional: hostvars
  extends_documentation_fragment: [lvs.ha_web.nginx]

EXAMPLES: |
  result: "{{ {'sites': [{'name': 'example'}]} | lvs.ha_web.nginx_errors }}"

RETURN:
  _value:
    description: Each error with its variable and remedy; empty if there are none.
    type: str
