# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Write the AppArmor rules of the role {{ __packages_confined.name }}
  ansible.builtin.blockinfile:
    path: /etc/apparmor.d/local/mariadbd
    marker: "# {mark} lvs.ha_web.{{ __packages_confined.name }}"
    block: "{{ __packages_confined.rules | join('\n') }}"
    create: true
    mode: "0644"

# In each run, which so finishes an interrupted one. The kernel ignores a profile that it has.
- name: Load MariaDB's AppArmor profile
  ansible.builtin.shell:
    cmd: "! aa-enabled --quiet || apparmor_parser --replace /etc/apparmor.d/mariadbd"
  changed_when: false
