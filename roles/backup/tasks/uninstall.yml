# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Remove the AppArmor rules for proofs
  ansible.builtin.import_role:
    name: lvs.ha_web.packages
    tasks_from: apparmor
  vars:
    __packages_confined: {name: backup, rules: []}

- name: Uninstall backups, and leave the repository as it is
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: uninstall
  vars:
    packages_leaves: "{{ __backup_role }}"
