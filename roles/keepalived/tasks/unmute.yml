# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# After mute.yml, on the same hosts at once, when each keepalived has read its configuration.
- name: Unmute the backups of virtual routers that have changed
  ansible.builtin.include_tasks: unmute_backups.yml
  when: __keepalived_changing | length > 0
