# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: rehearsal_difference
  short_description: Compare a director's state with that before a rehearsal
  version_added: 0.3.0
  author: The lvs.ha_web authors (@lvs)
  description:
    - For the playbook C(rehearse_failover). Compares keepalived, VIPs and the IPVS table.
    - VIPs of routers that do not preempt may be where they are.
  options:
    _input:
      description: The director's state, as the playbook reads it.
      type: str
      required: true
    plan:
      description: From P(lvs.ha_web.rehearsal_plan#filter).
      type: dict
      required: true
    name:
      description: The director.
      type: str
      required: true
  positional: plan, name
EXAMPLES: |
  - name: Show the differences
    ansible.builtin.debug:
      msg: "{{ said.stdout | lvs.ha_web.rehearsal_difference(rehearsal, 'lvs1') }}"
RETURN:
  _value:
    description: The differences; empty if there are none.
    type: str
    sample: lvs1 does not hold 192.0.2.100
