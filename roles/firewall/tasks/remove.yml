# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Remove the firewall ruleset and its unit
  lvs.ha_web.ensure:
    steps: "{{ __firewall_steps.load }}"
    present: false
