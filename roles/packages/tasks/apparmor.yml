# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Newer packages confine MariaDB. __packages_confined has a role's name and its rules; without rules they are removed.
- name: Look for MariaDB's AppArmor profile
  lvs.ha_web.sh:
    cmd: test ! -e /etc/apparmor.d/mariadbd || echo found
  register: __packages_profile

- name: Extend MariaDB's AppArmor profile
  ansible.builtin.include_tasks: apparmor_rules.yml
  when: __packages_profile.stdout == 'found'
