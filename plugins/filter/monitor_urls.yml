# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: monitor_urls
  short_description: List the Graphic Monitor's URLs
  version_added: 0.3.0
  author: The lvs.ha_web authors (@lvs)
  description: VIPs come first.
  options:
    _input: {type: dict, required: true, description: "The normalised topology."}

EXAMPLES: |
  result: "{{ ha_web_topology | lvs.ha_web.monitor_urls }}"

RETURN:
  _value:
    description: The URLs; none without a monitor.
    type: list
    elements: str
