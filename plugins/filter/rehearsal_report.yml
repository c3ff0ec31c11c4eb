# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: rehearsal_report
  short_description: Build the report of a failover rehearsal
  version_added: 0.3.0
  author: The lvs.ha_web authors (@lvs)
  description:
    - For the playbook C(rehearse_failover). Measures the outage, compares it with its bound, and orders the events
      by the probe host's clock.
  options:
    _input:
      description: From P(lvs.ha_web.rehearsal_plan#filter).
      type: dict
      required: true
    samples:
      description: The text that M(lvs.ha_web.http_probe) has written.
      type: str
      required: true
    seen:
      description:
        - When it was RV(ignore:killed) and RV(ignore:restored), each with RV(ignore:at), RV(ignore:host) and
          RV(ignore:uncertainty_s).
        - The RV(ignore:offsets) of clocks, what was RV(ignore:watched) and the last RV(ignore:words), by host; and the
          RV(ignore:trouble), a list of sentences.
      type: dict
      required: true
  positional: samples, seen
EXAMPLES: |
  - name: Show the outage
    ansible.builtin.debug:
      msg: "{{ (rehearsal | lvs.ha_web.rehearsal_report(samples, seen)).report.outage_s }}"
RETURN:
  _value:
    description: The report in three forms.
    type: dict
    contains:
      report:
        description: Plain data. RV(ignore:verdict) is C(held), C(exceeded) or C(broken off).
        type: dict
      page:
        description: A self-contained HTML page.
        type: str
      table:
        description: A few lines.
        type: str
