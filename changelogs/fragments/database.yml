# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
major_changes:
  - >-
    With ``ha_web_database_vip``, the hosts of the group ``database`` run MariaDB with Galera, one writer at a time. An
    application gets a database with ``database: true``. See ``docs/database.md``.
minor_changes:
  - >-
    A group ``database`` without that variable is left alone, with a warning. Set it to ``false`` to end the warning.
