# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Backups of a cluster's databases, shares and applications, by restic
    version_added: 0.5.0
    description:
      - Sets the web servers of a cluster up for what C(ha_web_backup) declares. P(lvs.ha_web.scheduler#role) starts
        backups and proofs, and the playbook C(lvs.ha_web.backups) restores.
    options:
      backup_new_repository:
        description:
          - Create the repository anew if it is gone. Without this only one that the servers have never seen is created.
          - Give it with C(-e), for one run.
        type: bool
        default: false
  uninstall:
    short_description: Uninstall backups
    version_added: 0.5.0
    description:
      - Removes the program, its settings, its cache and its packages. The repository is not touched.
    options: {}
