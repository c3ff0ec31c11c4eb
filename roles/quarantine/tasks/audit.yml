# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read whether the host is in quarantine
  lvs.ha_web.sh:
    cmd: cat /run/ha-web-quarantine/standing.json 2>/dev/null || echo {}
  register: __quarantine_read

- name: Audit the quarantine
  lvs.ha_web.ensure:
    steps: "{{ __quarantine_steps }}"
    audit:
      problems: "{{ lookup('lvs.ha_web.role', 'quarantine', standing=__quarantine_read.stdout).problems }}"
  register: __quarantine_audit
  no_log: true
