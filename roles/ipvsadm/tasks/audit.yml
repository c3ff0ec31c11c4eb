# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Compare the static services with the IPVS table
  lvs.ha_web.ipvs:
    state: exact
    services: "{{ ipvsadm_services }}"
    scope: "{{ ipvsadm_scope }}"
    sync_daemons: "{{ ipvsadm_sync_daemons | default(omit) }}"
    timeouts: "{{ ipvsadm_timeouts }}"
  check_mode: true
  register: __ipvsadm_table
  changed_when: false
  when: ipvsadm_manage | bool

- name: Audit IPVS
  lvs.ha_web.ensure:
    steps: "{{ __ipvsadm_steps.values() | flatten }}"
    audit:
      static: "{{ __ipvsadm_static_services }}"
      problems: "{{ [problem] if lacking else [] }}"
  register: __ipvsadm_audit
  no_log: true
  vars:
    lacking: "{{ __ipvsadm_table.operations | default([]) | join('; ') }}"
    problem: {subject: static services, words: "the kernel lacks {{ lacking }}", aspect: kernel}
