# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Look for the unit of the static IPVS services
  ansible.builtin.stat:
    path: "{{ __ipvsadm_unit_file }}"
  register: __ipvsadm_unit

- name: Remove the static IPVS services
  lvs.ha_web.ipvs:
    state: exact
    services: []
    scope: "{{ ipvsadm_scope }}"
    sync_daemons: "{{ [] if ipvsadm_sync_daemons is defined else omit }}"
    timeouts: "{{ __ipvsadm_kernel_timeouts if ipvsadm_timeouts else omit }}"
  when: ipvsadm_manage | bool and __ipvsadm_unit.stat.exists

- name: Uninstall ipvsadm and the IPVS settings
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: uninstall
  vars:
    packages_leaves: "{{ __ipvsadm_role | lvs.ha_web.footprint(__ipvsadm_steps) }}"
