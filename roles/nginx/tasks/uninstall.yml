# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Uninstall the renewal of certificates
  ansible.builtin.include_role:
    name: lvs.ha_web.acme
    tasks_from: uninstall

- name: Uninstall nginx
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: uninstall
  vars:
    packages_leaves: "{{ __nginx_role | lvs.ha_web.footprint(__nginx_steps) }}"
