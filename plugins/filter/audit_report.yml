# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: audit_report
  short_description: Format an audit as text
  version_added: 0.3.0
  author: The lvs.ha_web authors (@lvs)
  description: A table of nodes, findings with remedies, notes, versions, certificates, clocks, and last the number of
    findings.
  options:
    _input: {description: The result of P(lvs.ha_web.audit_findings#filter)., type: dict, required: true}

EXAMPLES: |
  msg: "{{ audit | lvs.ha_web.audit_report }}"

RETURN:
  _value: {description: The text., type: str}
