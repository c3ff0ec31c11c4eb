# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: application_verdict
  short_description: Judge the answers of the applications
  version_added: 0.5.0
  author: The lvs.ha_web authors (@lvs)
  description: Internal to the role C(application); it may change in any release.
  positional: visited, results, whole_run
  options:
    _input: {description: "By server, what M(lvs.ha_web.live_release) has verified.", type: dict, required: true}
    visited: {description: The applications that were requested at the VIP., type: list, elements: str, required: true}
    results: {description: Of a loop of M(lvs.ha_web.visit) over hosts., type: list, elements: dict, required: true}
    whole_run: {description: Whether the VIP must answer., type: bool, required: true}

EXAMPLES: |
  verdict: "{{ states | lvs.ha_web.application_verdict(['blog'], visited.results, true) }}"

RETURN:
  _value: {description: "C(passed), and a C(report) for people.", type: dict}
