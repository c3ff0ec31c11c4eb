# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: backup_restore}

- name: Check the request, and install restic
  ansible.builtin.import_playbook: plays/backup/prepare.yml
  vars: {__backup_restores: true}

- name: Restore
  ansible.builtin.import_playbook: "plays/backup/{{ 'site' if restore_site | default(false) | bool else 'part' }}.yml"
