# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: End the applications' logins
  lvs.ha_web.live_release:
    operation: log_out
    applications: "{{ __application_config.chosen }}"
  when: __application_leads
