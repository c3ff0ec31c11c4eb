# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Deploys the cluster, and converges it after every change of the inventory. plays/site.yml lists the phases.
---
- name: Deploy the cluster; with --tags validate, only validate the inventory
  ansible.builtin.import_playbook:
    "{{ 'validate.yml' if ansible_run_tags | list == ['validate'] else 'plays/site.yml' }}"
