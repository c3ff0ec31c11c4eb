# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: nginx_certificates
  short_description: Read the certificates and keys of nginx's sites (deprecated)
  version_added: 0.2.0
  author: The lvs.ha_web authors (@lvs)
  description: Joins each certificate and key on the controller into one file, named by its content.
  positional: hostvars
  extends_documentation_fragment: [lvs.ha_web.nginx]

EXAMPLES: |
  result: "{{ {'sites': [{'name': 'example'}]} | lvs.ha_web.nginx_certificates }}"

RETURN:
  _value:
    description: The files.
    type: list
    elements: dict
    contains:
      path: {description: Path on the node., type: str}
      content: {description: "Certificate, chain and key. Use C(no_log).", type: str}
