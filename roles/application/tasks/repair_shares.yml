# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Give each application the files that others own in its shares
  lvs.ha_web.application_user:
    step: repair
    shares: "{{ item.1 }}"
  delegate_to: "{{ item.0 or inventory_hostname }}"
  # Those of users of their own have Apache's group.
  loop: "{{ __application_config.shares | selectattr('group', 'eq', '60999') | selectattr('application')
    | rejectattr('host', 'in', ha_web_unreachable | default([])) | groupby('host') | map('list')
    if inventory_hostname == __application_hosts[0] else [] }}"
  loop_control:
    label: "{{ item.1 | map(attribute='name') | join(', ') }}"
  check_mode: "{{ ansible_check_mode or __application_audits | default(false) }}"
  ignore_unreachable: true
  register: __application_repaired
