# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Virtual routers with hosts of their own have no standby: their VIPs move when keepalived stops.
- name: Start or end a director's standby
  ansible.builtin.include_tasks: set_standby.yml
  when: __keepalived_director
