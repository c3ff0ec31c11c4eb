# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read PHP's version
  ansible.builtin.import_tasks: version.yml

- name: Uninstall PHP-FPM
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: uninstall
  vars:
    packages_leaves: "{{ __php_role | lvs.ha_web.footprint(__php_steps) }}"
