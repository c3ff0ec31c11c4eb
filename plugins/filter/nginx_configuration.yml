# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: nginx_configuration
  short_description: Generate nginx.conf (deprecated)
  version_added: 0.2.0
  author: The lvs.ha_web authors (@lvs)
  description: Turns sites, routes and pools into nginx directives.
  positional: hostvars, served_by, http2_by_listen
  extends_documentation_fragment: [lvs.ha_web.nginx]
  options:
    served_by: {description: Value of the header C(X-Served-By); empty for none., type: str, default: ""}
    http2_by_listen: {description: "Enable HTTP/2 in C(listen), as before nginx 1.25.", type: bool, default: false}

EXAMPLES: |
  result: "{{ {'sites': [{'name': 'example'}]} | lvs.ha_web.nginx_configuration }}"

RETURN:
  _value:
    description: The file and its parts.
    type: dict
    contains:
      lines: {description: The whole file., type: list, elements: str}
      pools: {description: Upstreams with C(name) and C(lines)., type: list, elements: dict}
      maps: {description: "Maps with C(source), C(variable) and C(entries).", type: list, elements: dict}
      zones: {description: Directives that declare rate limit zones., type: list, elements: str}
      servers: {description: "Servers with C(lines), C(locations) and C(raw).", type: list, elements: dict}
      remote: {description: Certificates and keys that must already be on the node., type: list, elements: str}
