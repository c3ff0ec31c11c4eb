# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: apache_configuration
  short_description: Compute Apache's virtual hosts and workers (deprecated)
  version_added: 0.2.0
  author: The lvs.ha_web authors (@lvs)
  description: Fills in all defaults and leaves out invalid values. Contacts no host.
  options:
    _input:
      description: The variables of P(lvs.ha_web.apache#role) without their prefix, and C(pools) for C(php_pools).
      type: dict
      required: true

EXAMPLES: |
  result: "{{ {'virtual_hosts': [{'name': 'site'}]} | lvs.ha_web.apache_configuration }}"

RETURN:
  _value:
    description:
      - C(listen), the addresses and ports; C(over_tls), the one with TLS; C(mpm), the settings of the MPM.
      - C(virtual_hosts), each also with C(php_socket), C(endpoint) and C(endpoints), which adds the one with TLS.
      - C(pools), the sockets of the PHP-FPM pools in use.
    type: dict
