# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
major_changes:
  - >-
    With ``ha_web_backup``, a repository and its password, restic backs up databases, shares and the applications' live
    releases and secrets each night, and a restore is proved each week. The monitor shows the age of both. The playbook
    ``lvs.ha_web.backups`` restores a database, a folder, or the whole site onto bare hosts. Keep the inventory, its
    vault and the vault's password outside the cluster. See ``docs/backups.md``.
