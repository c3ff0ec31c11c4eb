# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Uninstall the release service
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: uninstall
  vars:
    packages_leaves: "{{ __releases_role }}"
