# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install ipvsadm and load the IPVS modules at boot
  lvs.ha_web.ensure:
    role: "{{ __ipvsadm_role | lvs.ha_web.footprint(__ipvsadm_steps) }}"
    steps: "{{ __ipvsadm_steps.install }}"

- name: Load the missing IPVS modules
  ansible.builtin.command:
    argv: "{{ ['modprobe', '--all'] + __ipvsadm_unloaded.stdout_lines }}"
  changed_when: true
  when: __ipvsadm_unloaded.stdout_lines | length > 0

- name: Apply the static IPVS services
  lvs.ha_web.ipvs:
    state: exact
    services: "{{ ipvsadm_services }}"
    scope: "{{ ipvsadm_scope }}"
    sync_daemons: "{{ ipvsadm_sync_daemons | default(omit) }}"
    timeouts: "{{ ipvsadm_timeouts }}"
    drain_timeout: "{{ ipvsadm_drain_timeout }}"
  register: __ipvsadm_table
  when:
    - ipvsadm_manage | bool
    - not (ansible_check_mode and 'ip_vs' in __ipvsadm_unloaded.stdout_lines)
