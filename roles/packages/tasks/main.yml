# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Once for each host and run: what roles install later is asked for again at most.
- name: Prepare package installation, unless the playbook has
  ansible.builtin.import_tasks: "{{ 'nothing.yml' if __prepared is defined else 'prepare.yml' }}"
