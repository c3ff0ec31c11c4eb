---
major_changes:
  - Every host has the command ``ha-web``. ``ha-web status`` shows the cluster and its faults, and ``ha-web logs`` the
    logs of an application or a tier. The playbooks ``status`` and ``logs`` do that from the controller.
minor_changes:
  - The new playbooks ``rollback``, ``undrain`` and ``backup_restore`` do what ``deploy -e back=true``, ``restore`` and
    ``backups`` still do. ``rollback -e release=NAME`` returns to any release that is kept.
  - The playbooks ``run``, ``rolling_update`` and ``rehearse_failover`` take ``-e node=NAME``.
  - systemd restarts a watcher of the database, of storage or of a director that hangs.
  - Apache's error log names the site.
breaking_changes:
  - Hosts answer each other's ``ha-web status`` at TCP port 8850. Allow that in a firewall of your own, or set
    ``ha_web_status_port`` to 0.
  - The nodes' programs have moved to ``/usr/lib/ha-web``. Units, commands and metrics keep their names. The first run
    of ``site`` restarts the database's members in turn.
