# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Run preflight checks
  ansible.builtin.import_tasks: preflight.yml

- name: Load the IPVS modules and the static services
  ansible.builtin.include_tasks: load.yml
  when: __ipvsadm_unloaded.stdout_lines | length > 0 or ipvsadm_manage | bool

- name: Install ipvsadm, set the IPVS sysctls, and restore modules and static services at boot
  lvs.ha_web.ensure:
    role: "{{ __ipvsadm_role }}"
    steps: "{{ __ipvsadm_steps.install + __ipvsadm_steps.boot }}"

- name: Install ha-web-keep, which restores flushed kernel settings
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: keep
  when: packages_kept is not defined
