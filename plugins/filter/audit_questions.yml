# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: audit_questions
  short_description: The arguments of audit_info for a host's roles
  version_added: 0.3.0
  author: The lvs.ha_web authors (@lvs)
  description: Turns the roles' audit results into what M(lvs.ha_web.audit_info) must read.
  options:
    _input: {description: "By role, the result of its entry point C(audit).", type: dict, required: true}

EXAMPLES: |
  arguments: "{{ audit_roles | lvs.ha_web.audit_questions }}"

RETURN:
  _value: {description: Arguments of M(lvs.ha_web.audit_info)., type: dict}
