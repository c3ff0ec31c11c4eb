# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install the command ha-web, unless the playbook has
  ansible.builtin.import_tasks: "{{ 'nothing.yml' if __prepared is defined else 'once.yml' }}"
