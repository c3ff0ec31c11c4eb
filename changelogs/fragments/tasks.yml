# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
major_changes:
  - Scheduled tasks (``tasks`` of an application, ``ha_web_tasks``) start at most once in the cluster, and with its
    database also while a web server is away. ``workers`` of an application run on all web servers and follow its
    releases. The monitor shows both. See ``docs/tasks.md``.
minor_changes:
  - "The kind ``wordpress`` runs ``wp-cron.php`` each minute. If you have a cron job for that, remove it, or write
    ``tasks: [{name: cron, enabled: false}]``."
