# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Hand over shares, step {{ __application_step }}
  lvs.ha_web.application_user:
    step: "{{ __application_step }}"
    shares: "{{ item.1 }}"
    former: "{{ __application_hosts | map('extract', hostvars, ['__application_users', 'former']) | flatten | unique }}"
  delegate_to: "{{ item.0 or inventory_hostname }}"
  loop: "{{ __application_handovers | groupby('host') | map('list')
    if inventory_hostname == __application_hosts[0] else [] }}"
  loop_control:
    label: "{{ item.1 | map(attribute='name') | join(', ') }}"
  register: __application_handed
  any_errors_fatal: true
