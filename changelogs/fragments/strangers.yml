---
breaking_changes:
  - >-
    Each application has its own user and pool by default. Run ``site`` once, without tags or limit and with all web
    servers up, before any other playbook. That run changes the owner of every upload while the site serves, which
    takes long with many of them. Requests wait only for the switch to the new users. Until that switch
    applications could read each other's secrets, and sessions that are open stay valid at all of them, so run
    ``renew_secrets`` afterwards if they do not trust each other. Write ``user: false`` for an application that must
    stay ``www-data``, for example because it writes to a folder outside its ``shared`` and ``local`` ones, or because
    a task of ``ha_web_tasks`` writes to its share.
  - >-
    An application's user is named after it, and its files cannot move while the user changes. So when you rename
    ``shop``, give it ``user: app-shop``.
  - >-
    The share of an application with its own user cannot have ``owner``, ``group`` or ``squash: all``, and one on a
    server that is not ours must be given to that user. ``site`` stops before any change, and names the remedy.
  - >-
    With applications, PHP's sessions are in the database wherever the cluster has one, and ``site`` takes the open
    ones along. A pool with ``chroot``, ``session.auto_start`` or an ``open_basedir`` among its settings is refused
    there; keep its sessions in files with ``php_sessions: {store: shared}`` or ``{store: files}``.
  - >-
    In redis and memcached each application has its own sessions, so visitors must log in once more. With one
    application you can keep them, by ``php_pools: [{name: www}, {name: app-NAME, sessions_of: www}]``.
  - >-
    APCu is off where applications have several users, since they could read each other's entries. If they trust each
    other, write ``php_settings: {apc.enabled: true}``.
  - >-
    Metrics are closed without the firewall too. Name a Prometheus of your own in ``exporter_clients``.
security_fixes:
  - A session of one application was valid at the others, and its PHP could read their files, databases and APCu.
  - Local users could read the metrics, Prometheus and the output of all tasks.
minor_changes:
  - >-
    PHP-FPM, tasks and workers have a limit of memory, ``php_memory_max``, and ImageMagick keeps large pictures on the
    disk.
  - >-
    ``audit`` finds files of another user in an application's share, and ``site`` gives them to the application.
bugfixes:
  - PHP-FPM stayed stopped after the kernel had ended one worker for want of memory.
  - What a WordPress plugin kept in ``$_SESSION`` was lost when another host answered.
  - An ``auto_prepend_file`` in a ``.user.ini`` turned sessions in the database off.
  - A change of an application's user logged visitors out whose sessions were in the database.
  - With sessions in the database, ``renew_secrets`` reloaded PHP-FPM on all servers at once, and requests could fail.
  - >-
    With a user of its own, an application's ``files`` gave 403 where only a link or an alias leads to them.
  - The password of sessions in the database stayed on the servers for a pool that was renamed or removed.
  - Requests that wait for a change of an application's user waited longer with each file of its shares.
