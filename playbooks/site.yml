# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: site}
- name: Deploy the cluster; with --tags validate, only validate the inventory
  ansible.builtin.import_playbook:
    "{{ 'validate.yml' if ansible_run_tags | list == ['validate'] else 'plays/site.yml' }}"
