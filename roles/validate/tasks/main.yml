# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Validate the inventory
  ansible.builtin.import_tasks: preflight.yml
