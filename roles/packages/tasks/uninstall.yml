# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# The end of every other role's uninstall, which gives its spec for module found.
- name: Queue the role for removal
  ansible.builtin.set_fact:
    packages_leaving: "{{ packages_leaving | default([]) + [packages_leaves] }}"

- name: Remove the role now
  ansible.builtin.include_tasks: restore.yml
  when: not packages_restore_later | default(false)
