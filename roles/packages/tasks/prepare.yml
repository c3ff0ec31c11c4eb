# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Prepare package installation
  # As a role, so that Ansible checks what is declared.
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: install
  when: packages_installed is not defined
