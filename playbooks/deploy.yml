# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: deploy}

- name: Deploy releases
  ansible.builtin.import_playbook: plays/release.yml
  vars:
    deploy_back: "{{ lookup('lvs.ha_web.argument', 'back') }}"
    __application_dashboard_changes: "{{ lookup('lvs.ha_web.argument', 'dashboard_changes') }}"
