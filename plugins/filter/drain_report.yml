# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: drain_report
  short_description: The line that says how a drain went
  version_added: 0.5.0
  author: The lvs.ha_web authors (@lvs)
  description: Internal to the playbooks; it may change in any release.
  options:
    _input: {description: The real server's name., type: str, required: true}
    before: {description: Results of M(lvs.ha_web.real_server) before the drain., type: list, required: true}
    done: {description: Those of the wait for its connections., type: list, required: true}
    late: {description: Those of the check for idle connections after a time-out., type: list, required: true}
    idle: {description: Seconds of silence that count as idle., type: float, required: true}
    directors: {description: The names of all directors., type: list, required: true}

EXAMPLES: |
  report: "{{ 'web1' | lvs.ha_web.drain_report(before=before, done=done, late=[], idle=30, directors=['lvs1']) }}"

RETURN:
  _value: {description: The line., type: str}
