# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Without its standing, the unit removes its rules also from an outdated host.
- name: Stop the quarantine service
  ansible.builtin.shell:
    cmd: rm /run/ha-web-quarantine/standing.json && systemctl stop ha-web-quarantine
    removes: /run/ha-web-quarantine/standing.json

- name: Uninstall the role quarantine
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: uninstall
  vars:
    packages_leaves: "{{ __quarantine_role }}"
