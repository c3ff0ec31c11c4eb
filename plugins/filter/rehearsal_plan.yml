# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: rehearsal_plan
  short_description: Plan a failover rehearsal
  version_added: 0.3.0
  author: The lvs.ha_web authors (@lvs)
  description:
    - For the playbook C(rehearse_failover). Checks the options against the topology and the directors' state,
      and finds the director that holds the VIP.
  options:
    _input:
      description: The normalised topology, from P(lvs.ha_web.topology#filter).
      type: dict
      required: true
    directors:
      description: For each director its RV(ignore:name), its state if it is reachable, and some of its variables.
      type: list
      elements: dict
      required: true
    wishes:
      description: The variables C(rehearse_...) without that prefix.
      type: dict
      required: true
  positional: groups, directors, wishes
  extends_documentation_fragment:
    - lvs.ha_web.groups
EXAMPLES: |
  - name: Make a plan
    ansible.builtin.set_fact:
      rehearsal: "{{ ha_web_topology | lvs.ha_web.rehearsal_plan(groups, said, wishes) }}"
RETURN:
  _value:
    description: The plan; nothing but RV(ignore:errors), a list of sentences, where there are any.
    type: dict
