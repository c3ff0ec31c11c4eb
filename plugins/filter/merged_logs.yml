# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: merged_logs
  short_description: The logs of several hosts, merged by time
  version_added: 0.6.0
  author: The lvs.ha_web authors (@lvs)
  description: Internal to the playbook C(logs); it may change in any release.
  positional: lines
  options:
    _input: {description: By host the result of C(ha-web logs --json)., type: dict, required: true}
    lines: {description: How many of the last entries., type: int, required: true}

EXAMPLES: |
  text: "{{ answers | lvs.ha_web.merged_logs(50) }}"

RETURN:
  _value: {description: The entries and the hosts that have given none., type: str}
