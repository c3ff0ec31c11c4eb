---
bugfixes:
  - A restore or an import loads its dump into a staging database, and replaces nothing unless all of it loads. Before,
    a row of 9 MB or a wide table passed verification, and the restore left no table. That now uses the same loader,
    Galera and the members' settings.
  - Restores keep the definers of views, triggers and routines, views that select from other databases, and the history
    of system-versioned tables. After an import the application can alter its views.
  - A slow repository no longer stops the cluster's writes when a table is altered during a backup.
  - A view that calls a function, or whose table is gone, no longer stops a backup. Broken views and tables that are not
    InnoDB are findings of the monitor and the audit, and the alert ``HaWebBackupIncomplete``.
  - Removing a web server no longer breaks the views and triggers that were created from it. Its account is locked
    instead of dropped.
minor_changes:
  - Members of the database have ``max_allowed_packet`` 64M and ``innodb_strict_mode`` off. The first run of ``site``
    restarts them one at a time. Run it before you restore or import.
breaking_changes:
  - A backup needs room for its largest dump in ``/var/lib/ha-web-backup``. A restore or an import needs room for the
    new tables beside the present ones on all members.
  - An import is refused if MariaDB would cut, change or leave out a value of the dump.
