# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the secret of the sessions' password and keys
  ansible.builtin.include_role:
    name: lvs.ha_web.mariadb
    tasks_from: secrets
    apply: {tags: [always]}
  when: ha_web_topology.database.members | default({}) | length > 0
