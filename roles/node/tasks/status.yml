# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Configure ha-web status, updates, time and logs
  lvs.ha_web.ensure:
    role: "{{ __node_role }}"
    steps: "{{ __node_steps.status + __node_steps.host }}"
