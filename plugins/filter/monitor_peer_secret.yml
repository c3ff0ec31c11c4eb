# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: monitor_peer_secret
  short_description: Derive the web servers' secret from the monitor's
  version_added: 0.3.0
  author: The lvs.ha_web authors (@lvs)
  description: It signs the monitor's requests to opcode caches, and does not reveal the monitor's own secret.
  options:
    _input: {type: str, required: true, description: "The monitor's secret."}

EXAMPLES: |
  result: "{{ secret | lvs.ha_web.monitor_peer_secret }}"

RETURN:
  _value:
    description: 64 hexadecimal digits.
    type: str
