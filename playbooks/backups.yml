# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Lists the backups, makes or proves one, or restores: docs/backups.md. Its arguments come with -e.
#   backup_now=true, prove_now=true
#   restore_database=NAME, restore_folder=PATH or restore_site=true
#   restore_from          a backup's ID or date; by default the newest
#   restore_into          another database or folder
#   restore_overwrite     true replaces tables, files, releases and secrets, after a backup of them
#   restore_backup_first  false does without that backup
---
- name: Check the arguments, and install restic
  ansible.builtin.import_playbook: plays/backup/prepare.yml
- name: List, back up or restore
  ansible.builtin.import_playbook: "plays/backup/{{ 'site' if restore_site | default(false) | bool
    else 'part' if restore_database is defined or restore_folder is defined else 'list' }}.yml"
